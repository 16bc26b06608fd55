using System.CommandLine;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup offsets</c> prints the offset map of a completed restore.</summary>
internal sealed class BackupOffsetsCommand(Command command, CliServices services, BackupOptions options)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "offsets",
        "Print how a restore mapped offsets, for applications that store offsets outside Kafka.",
        """
        # Print one line of JSON for each run of records. An offset between runs maps to the start of the next run
        gitopskafka backup offsets --from s3://backups/production --id undo-orders > offsets.jsonl
        """,
        """
        0  Success
        1  The backup has no completed restore with this ID
        2  Invalid usage, or the backup could not be read
        """
    );

    private readonly Option<string?> _id = RestoreOptions.AddId(command, "Required.");
    private readonly Option<string?> _journal = BackupOptions.AddJournal(command);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var id = RestoreOptions.ReadRequiredId(_id);
        using var backup = await options.OpenForRestoreAsync(_journal.Value, cancellationToken);
        var journal = new RestoreJournal(backup.Repository, id);
        if (await journal.ReadReportAsync(cancellationToken) is null)
            return services.Console.Fail(
                $"{backup.Repository.Location} has no completed restore {id}; "
                    + "if it used --journal, pass the same location"
            );

        await journal.ReadOffsetsAsync(map => Write(services.Console, map), cancellationToken);
        return ExitCode.Success;
    }

    private static void Write(CliConsole console, PartitionOffsetMap map)
    {
        foreach (var (source, target, count) in map.EnumerateRuns())
            console.WriteData(
                DocumentSerializer.JsonLine(new Run(map.Topic, map.TargetTopic, map.Partition, source, target, count))
            );
    }

    /// <param name="Count">The number of records. It is 0 in the line with the end offsets of a partition.</param>
    private sealed record Run(
        string Topic,
        string TargetTopic,
        int Partition,
        long SourceOffset,
        long TargetOffset,
        long Count
    );
}
