using System.CommandLine;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup list</c> shows the points to which a backup can be restored.</summary>
internal sealed class BackupListCommand(Command command, CliServices services, BackupOptions options) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "list",
        "List the checkpoints and the topics of a backup.",
        """
        # List the latest checkpoints in an S3-compatible store
        gitopskafka backup list --from s3://backups/production --endpoint https://s3.example.com

        # List the topics that can be restored, including deleted topics
        gitopskafka backup list --from s3://backups/production --topics

        # List all checkpoints with their hashes
        gitopskafka backup list --from /mnt/backup --limit 0 -o json
        """,
        """
        0  The backup has a recovery point
        1  The backup has no recovery point yet, or a damaged object was skipped
        2  Invalid usage, or the backup could not be read
        """
    );

    private readonly Option<bool> _topics = command.AddFlag(
        "--topics",
        "Show the topics instead of the checkpoints in the table, and count their records."
    );
    private readonly Option<int> _limit = command
        .AddOption<int>("--limit", "The number of latest checkpoints to show, or 0 for all.", "COUNT")
        .WithDefault(20);
    private readonly Option<string> _output = command.AddOutput("table", "json", "yaml");

    private readonly List<BackupException> _damage = [];

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        if (_limit.Value < 0)
            throw new CommandException("--limit must not be negative; pass 0 to show all checkpoints");
        using var backup = await options.OpenAsync(cancellationToken);
        var document = await ReadAsync(backup.Repository, cancellationToken);
        Write(document);
        return _damage.Count == 0 && document.LastRecoverablePoint is not null ? ExitCode.Success : ExitCode.Findings;
    }

    private async Task<BackupListDocument> ReadAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var reader = await BackupReader.OpenAsync(repository, cancellationToken);
        var listing = await reader.ListAsync(_damage.Add, cancellationToken);
        var totals = new ListTotals(reader, _damage.Add);
        var checkpoints = await totals.AccumulateAsync(listing, cancellationToken);
        var topics = TopicsOf(listing).OrderBy(topic => topic.Name, StringComparer.Ordinal).ToList();
        return new BackupListDocument
        {
            Location = repository.Location,
            Format = repository.Format.Version,
            Owner = repository.Format.Owner,
            KeyId = repository.Format.KeyId,
            FirstRecoverablePoint = listing.FirstComplete?.ToSummary(),
            LastRecoverablePoint = listing.LastComplete?.ToSummary(),
            TotalCheckpoints = listing.Checkpoints.Count,
            Checkpoints = _limit.Value == 0 ? checkpoints : [.. checkpoints.TakeLast(_limit.Value)],
            Topics = _topics.Value ? await totals.CountAsync(topics, cancellationToken) : topics,
            Gaps = await ReadGapsAsync(reader, listing, cancellationToken),
        };
    }

    private async Task<IReadOnlyList<BackupGap>> ReadGapsAsync(
        BackupReader reader,
        BackupListing listing,
        CancellationToken cancellationToken
    )
    {
        if (listing.LastComplete is not { Gaps: > 0 } last)
            return [];
        try
        {
            var checkpoint = await reader.ReadCheckpointAsync(last.Sequence, cancellationToken);
            return checkpoint.Gaps;
        }
        catch (BackupException exception) when (Damage.Of(exception) is not null)
        {
            _damage.Add(exception);
            return [];
        }
    }

    private static IEnumerable<ListedTopic> TopicsOf(BackupListing listing)
    {
        foreach (var span in listing.Topics)
        {
            if (listing.FirstCompleteIn(span) is not { } first || listing.LastCompleteIn(span) is not { } last)
                continue;
            var isCurrent = last.Sequence == listing.LastComplete?.Sequence;
            yield return new ListedTopic(span.Name, span.Id, first.ToSummary(), last.ToSummary(), isCurrent);
        }
    }

    private void Write(BackupListDocument document)
    {
        const int MaxWarnings = 10;
        services.Console.WriteResult(_output.Value, document, () =>
            _topics.Value ? BackupLines.Topics(document.Topics) : BackupLines.Checkpoints(document.Checkpoints)
        );

        var warnings = _damage
            .Select(error => error.Message)
            .Distinct()
            .Concat(document.Gaps.Select(BackupLines.Gap))
            .ToList();
        foreach (var warning in warnings.Take(MaxWarnings))
            services.Console.Warn(warning);
        if (warnings.Count > MaxWarnings)
            services.Console.Warn($"{warnings.Count - MaxWarnings} more warnings are not shown");
        services.Console.Note(BackupLines.Summary(document));
    }
}
