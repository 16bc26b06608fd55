using System.CommandLine;
using System.Diagnostics.Metrics;
using GitOpsKafka.Backup.Capture;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup create</c> takes a backup without Kubernetes.</summary>
internal sealed class BackupCreateCommand(Command command, CliServices services, BackupOptions options) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "create",
        "Create a backup of a cluster, or add a checkpoint to it.",
        """
        # Back up all topics and groups to a folder. A later run copies only the new records
        gitopskafka backup create --bootstrap-servers kafka:9092 --to /mnt/backup

        # Back up some topics from a nightly job, and keep 30 days
        gitopskafka backup create --kafka-config client.properties --to s3://backups/nightly \
          --include-topic 'orders.*' --retention 30d
        """,
        """
        0  The backup has every selected record that was committed before the command started
        1  The backup lacks records or offsets, the comparison with Kafka is unfinished, or a pattern matches no topic
        2  Invalid usage, or Kafka or the store failed
        """
    );

    private readonly Option<string?> _to = command.AddText(
        "--to",
        "The location to write to: s3://BUCKET/PREFIX, or an existing folder. Required.",
        "LOCATION"
    );
    private readonly TargetClusterOptions _source = new(command, services, "to back up");
    private readonly CreateOptions _create = new(command);
    private readonly Option<bool> _verify = command.AddFlag(
        "--verify",
        "Compare the whole backup with Kafka, and copy again what differs. By default, each run checks a sample."
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var settings = _create.Read();
        var commit = _create.ReadCommit();
        var timeout = _create.ReadTimeout();
        using var client = _source.CreateClient()
            ?? throw new CommandException("no cluster is specified; pass --bootstrap-servers");

        // The owner keeps the command from writing to the backup of another cluster, or to that of a KafkaBackup.
        var cluster = await client.DescribeAsync([], cancellationToken);
        settings = settings with { Owner = $"cli/{cluster.ClusterId}" };
        using var store = await options.OpenOrCreateAsync(_to, settings.Owner, cancellationToken);

        var reported = await ReportedGaps.ReadAsync(store.Repository, cancellationToken);
        var progress = new CreateProgress(services.Console, store.Repository.Location, reported);
        await using var metrics = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var meters = metrics.GetRequiredService<IMeterFactory>();
        using var backup = new OneTimeBackup(store.Repository, client, settings, meters, services.Time)
        {
            Commit = commit,
            Timeout = timeout,
            ComparesAll = _verify.Value,
            OnRound = progress.RoundEnded,
        };
        var run = await backup.RunAsync(cancellationToken);

        var result = progress.Finish(backup.Status, settings, run, backup.EarlierTopics ?? []);
        services.Console.WriteResult(_output.Value, result, () => [Summary(result)]);
        if (result.Gaps.Count > 0)
            await new ReportedGaps(backup.Status.Last!.Gaps).WriteAsync(store.Repository, cancellationToken);
        return result.Complete ? ExitCode.Success : ExitCode.Findings;
    }

    private static StyledLine Summary(BackupCreateDocument result)
    {
        var point = result.Checkpoint is { } checkpoint ? $"checkpoint {checkpoint.Sequence}" : "no recovery point";
        var counts = $"{Print.Count(result.Topics, "topic")}, {Print.Count(result.Groups, "group")}";
        var added = $"new records: {result.Records}, {ByteSize.Format(result.Bytes)}";
        return StyledLine.Of(
            ($"stored {point} in {result.Location} ({counts}, {added}): ", Tone.Plain),
            result.Complete ? ("complete", Tone.Success) : ("NOT complete", Tone.Error)
        );
    }
}
