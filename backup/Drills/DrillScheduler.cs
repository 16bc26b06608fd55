using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Restore;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Backup.Drills;

/// <summary>
/// Runs drills at an interval. The store has the last result, so a restart neither repeats nor skips a drill. The
/// first drill follows the first complete checkpoint. Thread-safe.
/// </summary>
/// <param name="settings">Null if no drills are scheduled. Old scratch topics are still deleted.</param>
/// <param name="owner">See <see cref="BackupSettings.Owner"/>.</param>
/// <param name="defects">Receives the defects that a drill finds. Null if only the result reports them.</param>
internal sealed class DrillScheduler(
    BackupRepository repository,
    ClusterClient client,
    DrillSettings? settings,
    string owner,
    TimeProvider time,
    ILogger logger,
    DefectLedger? defects = null
)
{
    private static readonly string ResultKey = ObjectKeys.Restore(Drill.Id, "result");
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(15);

    /// <summary>A timer cannot wait for more than 49 days.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromDays(1);

    private readonly Drill _drill = new(repository, client, owner, time, logger, defects);
    private volatile DrillReport? _last;
    private bool _isLastStored = true;

    /// <summary>The result of the last drill. Null if there is none, or if no drills are scheduled.</summary>
    public DrillReport? Last => _last;

    /// <summary>Runs until it is canceled. Without a schedule, it returns after the cleanup.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            TimeSpan? delay = RetryDelay;
            try
            {
                delay = await RunIfDueAsync(cancellationToken);
            }
            catch (BackupException failure)
            {
                logger.DrillDelayed(failure.Reason, failure.Message);
            }

            if (delay is not { } wait)
                return;
            await Task.Delay(wait < MaxDelay ? wait : MaxDelay, time, cancellationToken);
        }
    }

    /// <returns>The time until the next call, or null if none is needed.</returns>
    private async Task<TimeSpan?> RunIfDueAsync(CancellationToken cancellationToken)
    {
        if (settings is not null)
            _last ??= await ReadLastAsync(cancellationToken);
        await FinishAsync(cancellationToken);
        if (settings is null)
            return null;
        var remaining = _last?.FinishedAt + settings.Interval - time.GetUtcNow();
        if (remaining > TimeSpan.Zero)
            return remaining;

        var report = await _drill.RunAsync(settings.Topics, cancellationToken);
        _last = report ?? _last;
        _isLastStored = report is null;
        await FinishAsync(cancellationToken);
        return report is null ? RetryDelay : TimeSpan.Zero;
    }

    private async Task<DrillReport?> ReadLastAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await repository.GetDocumentAsync<DrillReport>(ResultKey, cancellationToken);
        }
        catch (BackupException error) when (Damage.Of(error) is not null)
        {
            // Without a result, a drill is due, and its result replaces the damaged one.
            return null;
        }
    }

    /// <summary>Deletes the scratch topics first, so that an unavailable store does not keep them.</summary>
    private async Task FinishAsync(CancellationToken cancellationToken)
    {
        await _drill.CleanUpAsync(cancellationToken);
        if (!_isLastStored)
            await repository.PutDocumentAsync(ResultKey, _last, cancellationToken);
        _isLastStored = true;
    }
}
