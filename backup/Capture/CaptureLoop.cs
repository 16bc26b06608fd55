using GitOpsKafka.Backup.Capture.Monitoring;
using GitOpsKafka.Backup.Retention;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Backup.Capture;

/// <summary>
/// Runs the rounds and the retention of a backup until it is canceled. After a failure, it waits and continues from
/// the checkpoint that the store has. Run each loop once.
/// </summary>
/// <param name="open">Opens the backup for writing.</param>
internal sealed class CaptureLoop(
    BackupSettings settings,
    Func<CancellationToken, Task<BackupRepository>> open,
    CaptureRounds rounds,
    CaptureMonitor monitor,
    TimeProvider time
)
{
    /// <summary>
    /// The pause after a round that left work but copied nothing, so that an outage causes no busy loop.
    /// </summary>
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    /// <summary>The longest pause while a checkpoint request is unfulfilled.</summary>
    private static readonly TimeSpan RequestPause = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan MaxRetentionPause = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan SweepPause = TimeSpan.FromMinutes(15);

    private volatile BackupRepository? _repository;
    private bool _isRetentionRequested;

    /// <summary>The time of the last checkpoint before the first round. It is set before the repository.</summary>
    private DateTimeOffset? _lastEarlierWrite;

    public CheckpointTriggers Triggers { get; } = new(time);

    public RetentionGuard Guard { get; } = new(settings.Retention, time);

    /// <summary>The backup as it was last opened. Null until then.</summary>
    public BackupRepository? Repository => _repository;

    /// <summary>Makes retention run soon, because it also replaces damaged objects from their copies.</summary>
    public void RequestRetention() => Volatile.Write(ref _isRetentionRequested, true);

    public async Task RunRoundsAsync(CancellationToken cancellationToken)
    {
        var (retries, random) = (0, new Random());
        while (true)
        {
            try
            {
                var repository = await open(cancellationToken);
                var writer = await BackupWriter.OpenAsync(repository, cancellationToken);
                await monitor.LoadAsync(repository, writer.Last, cancellationToken);
                if (_repository is null)
                {
                    _lastEarlierWrite = writer.Last?.Time;
                    // A new store gets its period before its first checkpoint.
                    if (writer.Last is null)
                        await Guard.FindPeriodAsync(repository, lastWrite: null, cancellationToken);
                }

                _repository = repository;
                while (true)
                {
                    var pause = await RunRoundAsync(repository, writer, cancellationToken);
                    retries = 0;
                    await Triggers.WaitAsync(pause, cancellationToken);
                }
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                monitor.RoundFailed(failure);
            }

            await Task.Delay(Backoff.Reconnect.Delay(retries++, random), time, cancellationToken);
        }
    }

    /// <summary>Folds catalogs and expires checkpoints beside the rounds, which its failures do not affect.</summary>
    public async Task RunRetentionAsync(CancellationToken cancellationToken)
    {
        BackupRetention? retention = null;
        (string Backup, TimeSpan? Period)? applied = null;
        while (true)
        {
            await Task.Delay(Shorter(settings.Interval, MaxRetentionPause), time, cancellationToken);

            // A failing backup keeps the recovery points that it has, unless only their expiry can make room.
            var status = monitor.Status;
            var isFailing = status.Fault is { Reason: not BackupReasons.StorageFull };
            if (isFailing || _repository is not { } repository || status.Last is not { } last)
                continue;
            try
            {
                var period = await Guard.FindPeriodAsync(repository, _lastEarlierWrite, cancellationToken);
                // Only the old checkpoints have a topic whose permissions were revoked.
                if (status.Omission is not null && status.Fault is null)
                    period = null;
                if (retention is null || applied != (repository.Format.Id, period))
                    retention = new BackupRetention(repository, period, time);
                applied = (repository.Format.Id, period);
                if (Interlocked.Exchange(ref _isRetentionRequested, false) || retention.IsDue(last.Sequence))
                    monitor.RetentionRan(await retention.RunAsync(cancellationToken));
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                monitor.RetentionFailed(failure);
            }
        }
    }

    /// <summary>
    /// Deletes the old packs of rounds that never stored a checkpoint. Retention deletes them after the next
    /// checkpoint, which a pod that keeps failing or crashing does not reach.
    /// </summary>
    public async Task RunSweepsAsync(CancellationToken cancellationToken)
    {
        while (_repository is null)
            await Task.Delay(RetryPause, time, cancellationToken);
        for (var isFirst = true; ; isFirst = false)
        {
            try
            {
                if (isFirst || monitor.Status.Fault is not null)
                {
                    var sequence = (monitor.Status.Last?.Sequence ?? 0) + 1;
                    await AbandonedPacks.SweepAsync(_repository, sequence, time.GetUtcNow(), cancellationToken);
                }
            }
            catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
            {
                monitor.SweepFailed(failure);
            }

            await Task.Delay(SweepPause, time, cancellationToken);
        }
    }

    /// <returns>The time until the next round.</returns>
    private async Task<TimeSpan> RunRoundAsync(
        BackupRepository repository,
        BackupWriter writer,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        Triggers.Complete(writer.Last?.CompletedRequests ?? []);
        var (commit, requests) = Triggers.BeginRound();
        var result = await rounds.RunAsync(repository, writer, commit, requests, cancellationToken);
        Triggers.Complete(result.Checkpoint.CompletedRequests);

        var pause = settings.Interval - time.GetElapsedTime(startedAt);
        if (result.HasBacklog && result.Checkpoint.Packs.Count > 0)
            return TimeSpan.Zero;
        if (result.HasBacklog || result.HasNewFailure)
            return Shorter(pause, RetryPause);
        return Triggers.HasPendingRequests ? Shorter(pause, RequestPause) : pause;
    }

    private static TimeSpan Shorter(TimeSpan first, TimeSpan second) => first < second ? first : second;
}
