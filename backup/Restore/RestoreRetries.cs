using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Repeats an attempt after temporary failures, and reports those that last. Thread-safe.</summary>
/// <param name="timeout">How long the attempts may fail without progress. Null retries forever.</param>
internal sealed class RestoreRetries(RestoreStatus status, TimeSpan? timeout, TimeProvider time, ILogger logger)
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(5);

    /// <summary>A restore can wait for days until a loss is accepted, and each attempt reads all indexes.</summary>
    private static readonly TimeSpan MaxPlanningDelay = TimeSpan.FromMinutes(1);

    /// <summary>Leader elections and coordinators that are loading cause shorter failures.</summary>
    private static readonly TimeSpan ReportAfter = TimeSpan.FromSeconds(3);

    /// <exception cref="BackupException">The failure is permanent, or has lasted until the timeout.</exception>
    public async Task RunAsync(Func<Task> attempt, CancellationToken cancellationToken)
    {
        string? logged = null;
        while (true)
        {
            var maxDelay = MaxDelay;
            try
            {
                await attempt();
                return;
            }
            catch (BackupException failure) when (ShouldRetry(failure))
            {
                var awaitsAcceptance = failure.Reason == BackupReasons.RecordsWouldBeLost;
                if (awaitsAcceptance)
                    maxDelay = MaxPlanningDelay;
                if (awaitsAcceptance || status.SinceProgress >= ReportAfter)
                {
                    status.Delay(failure.ToFault());
                    if (logged != failure.Message)
                        logger.RestoreDelayed(failure.Reason, failure.Message);
                    logged = failure.Message;
                }
            }

            var delay = Math.Clamp(status.SinceProgress.Ticks / 4, MinDelay.Ticks, maxDelay.Ticks);
            await Task.Delay(TimeSpan.FromTicks(delay), time, cancellationToken);
        }
    }

    /// <summary>A pod waits for a correction. A caller with a timeout gets the error immediately.</summary>
    private bool ShouldRetry(BackupException failure) =>
        timeout is null
            ? RestoreErrors.IsTemporary(failure) || RestoreErrors.NeedsCorrection(failure)
            : RestoreErrors.IsTemporary(failure)
                && failure.Reason != BackupReasons.StorageFull
                && status.SinceProgress < timeout;
}
