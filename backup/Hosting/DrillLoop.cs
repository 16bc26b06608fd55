using GitOpsKafka.Backup.Drills;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Clients.Hosting;

namespace GitOpsKafka.Backup.Hosting;

/// <summary>
/// Runs the drills of the backup that the rounds have opened, which proves that this pod owns it. Thread-safe.
/// </summary>
/// <param name="getRepository">Returns the backup as it was last opened, or null until then.</param>
internal sealed class DrillLoop(
    BackupSettings settings,
    JobContext context,
    Func<BackupRepository?> getRepository,
    DefectLedger defects,
    LoopSupervisor supervisor
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private volatile DrillScheduler? _scheduler;

    /// <summary>Null until a drill has finished.</summary>
    public DrillReport? Last => _scheduler?.Last;

    /// <summary>The scheduler deletes old scratch topics even without a schedule, and that is a write too.</summary>
    private bool IsAllowed => context.Kafka.External?.AllowsDrills() != false;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        await context.WaitForLimitsAsync(cancellationToken);
        while (true)
        {
            if (!IsAllowed || getRepository() is not { } repository)
            {
                await Task.Delay(PollInterval, context.Time, cancellationToken);
                continue;
            }

            _scheduler = new DrillScheduler(
                repository,
                context.Kafka,
                settings.Drill,
                settings.Owner,
                context.Time,
                context.Logger,
                defects
            );
            using var replaced = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            var drills = supervisor.RunAsync("drills", RunSchedulerAsync, replaced.Token);
            try
            {
                while (IsAllowed && !IsReplaced(repository))
                    await Task.Delay(PollInterval, context.Time, cancellationToken);
            }
            finally
            {
                await replaced.CancelAsync();
                await drills;
            }
        }
    }

    private async Task RunSchedulerAsync(CancellationToken cancellationToken)
    {
        await _scheduler!.RunAsync(cancellationToken);

        // Without a schedule, the scheduler returns after its cleanup, and the supervisor would start it again.
        await Task.Delay(Timeout.InfiniteTimeSpan, context.Time, cancellationToken);
    }

    /// <summary>Returns whether the rounds have created another backup, because the location was emptied.</summary>
    private bool IsReplaced(BackupRepository repository) =>
        getRepository() is { } current && current.Format.Id != repository.Format.Id;
}
