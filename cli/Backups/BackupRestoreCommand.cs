using System.CommandLine;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Cli.Backups;

/// <summary><c>gitopskafka backup restore</c> restores topics from a backup without Kubernetes.</summary>
internal sealed class BackupRestoreCommand(Command command, CliServices services, BackupOptions options)
    : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "restore",
        "Restore topics and the offsets of their consumer groups into missing or empty topics.",
        """
        # Show what the latest checkpoints would restore
        gitopskafka backup restore --from s3://backups/production --dry-run

        # Restore all topics and group offsets. Repeat the command to resume it
        gitopskafka backup restore --from s3://backups/production --bootstrap-servers kafka:9092

        # Restore one topic as it was at a Git commit, under another name
        gitopskafka backup restore --from /mnt/backup --bootstrap-servers kafka:9092 --at-commit 4f2a91c \
          --include-topic orders --rename orders=orders-restored
        """,
        """
        0  The restore has completed, now or earlier, or the dry run found no problem
        1  The backup is incomplete: the listed offsets are missing, and everything else is or would be restored
        2  Invalid usage, or the restore failed or would fail, for example because the target would delete records
        """
    );

    private readonly TargetClusterOptions _target = new(command, services);
    private readonly RestoreOptions _restore = new(command);
    private readonly Option<string?> _journal = BackupOptions.AddJournal(command);
    private readonly Option<bool> _dryRun = command.AddFlag(
        "--dry-run",
        "Print what would change, and change nothing. With --bootstrap-servers, also check the target cluster."
    );
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var settings = _restore.Read();
        using var client = _target.CreateClient(settings);
        if (client is null && !_dryRun.Value)
            throw TargetClusterOptions.Missing();
        using var backup = await options.OpenForRestoreAsync(_journal.Value, cancellationToken);

        // This request is not retried, so that a wrong address or password fails immediately.
        var cluster = client is null ? null : await client.DescribeAsync([], cancellationToken);
        if (settings.Id.Length == 0 && cluster is not null)
            settings = settings with { Id = RestoreIds.Derive(settings, cluster.ClusterId) };
        return client is null || _dryRun.Value
            ? await PreviewAsync(backup.Repository, client, settings, cancellationToken)
            : await RestoreAsync(backup.Repository, client, settings, cancellationToken);
    }

    private async Task<int> PreviewAsync(
        BackupRepository repository,
        ClusterClient? client,
        RestoreSettings settings,
        CancellationToken cancellationToken
    )
    {
        var (plan, fault) = await PlanAsync(repository, client, settings, services.Time, cancellationToken);
        services.Console.WriteResult(_output.Value, RestorePlanDocument.Of(settings.Id, plan, fault), () =>
            RestoreLines.Topics(plan).Concat(MissingLines.Table(plan.Missing))
        );
        foreach (var warning in RestoreStatus.Limit(plan.Warnings))
            services.Console.Warn(warning);
        if (fault is not null)
        {
            services.Console.NoteError(fault.Message);
            return ExitCode.Error;
        }

        if (client is not null)
            services.Console.Note(
                "not checked: the stored records, and write access to the journal, topics, groups and ACLs"
            );
        services.Console.Note(RestoreLines.Summary(plan));
        return plan.Missing.Count > 0 ? ExitCode.Findings : ExitCode.Success;
    }

    /// <param name="client">Null to plan from the store alone.</param>
    private static async Task<(RestorePlan Plan, JobFault? Fault)> PlanAsync(
        BackupRepository repository,
        ClusterClient? client,
        RestoreSettings settings,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var reader = await BackupReader.OpenAsync(repository, cancellationToken);
        var journal = settings.Id.Length == 0 ? null : new RestoreJournal(repository, settings.Id);
        var report = journal is null ? null : await journal.ReadReportAsync(cancellationToken);
        var stored = journal is null || report is not null ? null : await journal.ReadPlanAsync(cancellationToken);
        var plan = await RestorePlanner.PlanAsync(reader, settings, stored, time.GetUtcNow(), cancellationToken);
        if (client is null && stored is null)
            plan = RestorePlanner.WithoutTarget(plan, time.GetUtcNow());
        if (report is not null)
        {
            // A repeated restore reports what was missing then, whatever the state of the backup is now.
            plan = plan with
            {
                Absent = report.Missing,
                Topics = [.. plan.Topics.Select(topic => topic with { Losses = [] })],
            };
            var fault = client is null
                ? null
                : await CompletedRestore.FindFaultAsync(journal!, settings, client, cancellationToken);
            return (plan with { Warnings = [AlreadyCompleted(settings.Id, report), .. plan.Warnings] }, fault);
        }

        var check = client is null ? null : new TargetCheck(reader, client, time);
        if (stored is null)
        {
            if (check is null)
                return (plan, null);
            var (decided, rejection) = await check.CheckAsync(plan, settings, cancellationToken);
            return (
                plan with
                {
                    Topics = decided.SelectWritten(plan),
                    Warnings = decided.Warnings,
                },
                rejection?.ToFault()
            );
        }

        var notice = $"Restore {settings.Id} started at {Durations.FormatTime(stored.StartedAt)}, and would resume.";
        if (check is null)
            notice += " The target cluster was not checked.";
        else
            await check.CheckResumptionAsync(settings.Id, stored, cancellationToken);
        return (plan with { Topics = stored.SelectWritten(plan), Warnings = [notice, .. stored.Warnings] }, null);
    }

    private static string AlreadyCompleted(string id, RestoreReport report) =>
        $"Restore {id} already completed at {Durations.FormatTime(report.FinishedAt.GetValueOrDefault())}, and does "
        + "not run again. To restore the topics again, pass a new --id.";

    private async Task<int> RestoreAsync(
        BackupRepository repository,
        ClusterClient client,
        RestoreSettings settings,
        CancellationToken cancellationToken
    )
    {
        var console = services.Console;
        var format = _output.Value;
        using var runner = RestoreWatcher.CreateRunner(repository, client, settings, services.Time);
        console.Note($"running restore {settings.Id}; if it is interrupted, repeat the command to resume it");
        await new RestoreWatcher(runner, console, services.Time).WatchAsync(runner.RunAsync(cancellationToken));

        var result = new RestoreResultDocument(settings.Id, runner.Report.Restore!, runner.Report.Fault);
        if (format != "text")
            console.WriteDocument(format, result);
        if (result.Fault is { } fault)
        {
            console.NoteError(fault.Message);
            if (result.Restore.IsFenced)
            {
                console.Note(
                    "The fence still denies clients access to the topics. Repeat the command to resume, or run "
                        + $"'gitopskafka backup cancel --id {settings.Id}' to remove it."
                );
            }

            return ExitCode.Error;
        }

        if (result.Restore.WasAlreadyCompleted)
            console.Warn(AlreadyCompleted(settings.Id, result.Restore));
        else if (format == "text")
            console.Write(RestoreLines.Completed(settings.Id, result.Restore));
        if (format == "text")
            console.Write(MissingLines.Table(result.Restore.Missing));
        return result.Restore.Missing.Count > 0 ? ExitCode.Findings : ExitCode.Success;
    }
}
