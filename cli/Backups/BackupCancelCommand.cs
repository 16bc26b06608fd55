using System.CommandLine;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup cancel</c> removes what an unfinished restore has left in a cluster.</summary>
internal sealed class BackupCancelCommand(Command command, CliServices services, BackupOptions options) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "cancel",
        "Remove the fence and the temporary topic configuration of a restore that has failed or was interrupted.",
        """
        # Remove the fence of a restore that has stopped, and keep the records that it wrote
        gitopskafka backup cancel --from s3://backups/production --bootstrap-servers kafka:9092 --id undo-orders

        # Also delete its topics, so that the restore can start over
        gitopskafka backup cancel --from /mnt/backup --bootstrap-servers kafka:9092 --id undo-orders --delete-topics
        """,
        """
        0  The restore was canceled
        1  The backup has no unfinished restore with this ID
        2  Invalid usage, or a request failed
        """
    );

    private readonly TargetClusterOptions _target = new(command, services);
    private readonly Option<string?> _id = RestoreOptions.AddId(command, "Required.");
    private readonly Option<string?> _journal = BackupOptions.AddJournal(command);
    private readonly Option<bool> _deleteTopics = command.AddFlag(
        "--delete-topics",
        "Delete the topics that the restore has begun to write, with any records of other clients."
    );

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var id = RestoreOptions.ReadRequiredId(_id);
        using var client = _target.CreateClient() ?? throw TargetClusterOptions.Missing();
        using var backup = await options.OpenForRestoreAsync(_journal.Value, cancellationToken);
        var journal = new RestoreJournal(backup.Repository, id);
        if (await journal.ReadReportAsync(cancellationToken) is not null)
            return services.Console.Fail($"restore {id} has completed, so it cannot be canceled");
        if (await journal.ReadPlanAsync(cancellationToken) is null)
            return services.Console.Fail(
                $"{backup.Repository.Location} has no unfinished restore {id}; "
                    + "if it used --journal, pass the same location"
            );

        // This request is not retried, so that a wrong address or password fails immediately.
        await client.DescribeAsync([], cancellationToken);
        var settings = new RestoreSettings { Id = id };
        using var runner = RestoreWatcher.CreateRunner(backup.Repository, client, settings, services.Time);
        var cancellation = runner.CancelAsync(_deleteTopics.Value, cancellationToken);
        await new RestoreWatcher(runner, services.Console, services.Time).WatchAsync(cancellation);
        if (runner.Report.Fault is { Reason: not BackupReasons.RestoreCanceled } fault)
            throw new CommandException(fault.Message);
        services.Console.Note($"restore {id} canceled");
        return ExitCode.Success;
    }
}
