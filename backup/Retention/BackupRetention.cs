using GitOpsKafka.Backup.Format;

namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Maintains a backup: it folds catalogs, expires checkpoints and deletes unused packs. It can run while a round is in
/// progress, and can be killed at any point. Keep one instance for the life of the process. Not thread-safe.
/// </summary>
/// <param name="repository">The result of <see cref="BackupRepository.OpenOrCreateAsync"/>.</param>
/// <param name="period">How far back the backup must be recoverable. Null keeps every checkpoint.</param>
internal sealed class BackupRetention(BackupRepository repository, TimeSpan? period, TimeProvider time)
{
    private static readonly TimeSpan MaxPause = TimeSpan.FromHours(1);

    private PackLiveness _liveness = new();
    private (long Sequence, DateTimeOffset Time)? _lastRun;

    /// <summary>Returns whether a run is worth its listings, given the newest checkpoint.</summary>
    public bool IsDue(long sequence)
    {
        if (_lastRun is not { } last || sequence - last.Sequence >= CatalogBuilder.MaxCheckpoints)
            return true;
        var pause = period / 4 < MaxPause ? period / 4 : MaxPause;
        return time.GetUtcNow() - last.Time >= pause;
    }

    /// <exception cref="BackupException">The store failed, or an object that the run must read is damaged.</exception>
    public async Task<RetentionResult> RunAsync(CancellationToken cancellationToken)
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var first = await FindFirstRetainedAsync(timeline, cancellationToken);
        var pins = await RestorePins.ListActiveAsync(repository, time, cancellationToken);
        var advances = pins.Count == 0 && first > timeline.Horizon.FirstCheckpoint;
        if (await CatalogFolder.FoldAsync(repository, timeline, advances ? first : 0, cancellationToken))
            timeline = await Timeline.LoadAsync(repository, timeline.Horizon, cancellationToken);
        if (advances)
        {
            await WriteHorizonAsync(timeline, first, cancellationToken);
            timeline = await Timeline.LoadAsync(repository, cancellationToken);
        }

        // The pins are read after the horizon, so a restore that pins later cannot use an older horizon.
        pins = await RestorePins.ListActiveAsync(repository, time, cancellationToken);
        var deleted = 0;
        if (pins.Count == 0)
            deleted = await new Sweeper(repository, timeline, _liveness).SweepAsync(cancellationToken);

        _liveness.Keep(timeline.Horizon.Catalogs);
        _lastRun = (timeline.Last, time.GetUtcNow());
        var oldest = await ReadCheckpointsAsync(timeline, cancellationToken)
            .FirstOrDefaultAsync(checkpoint => checkpoint.IsComplete, cancellationToken);
        return new RetentionResult(oldest, deleted, pins);
    }

    private static IAsyncEnumerable<CheckpointInfo> ReadCheckpointsAsync(
        Timeline timeline,
        CancellationToken cancellationToken
    )
    {
        var first = timeline.Horizon.FirstCheckpoint;
        return timeline
            .ReadAsync(timeline.Sources.Where(source => source.Last >= first), onDamage: null, cancellationToken)
            .SelectMany(segment => segment.Checkpoints)
            .Where(checkpoint => checkpoint.Sequence >= first);
    }

    private static IEnumerable<HistoryFloor> FloorsOf(Checkpoint checkpoint, Horizon previous)
    {
        // A floor never falls, because the blocks below it may be deleted. It otherwise would when a topic becomes
        // compacted, or when a new leader reports a lower log start.
        var earlier = new RetainedBlocks(previous);
        foreach (var topic in checkpoint.Topics)
        {
            foreach (var partition in topic.Partitions)
            {
                var start = topic.IsCompacted ? 0 : partition.LogStartOffset;
                var offset = Math.Max(start, earlier.FloorOf(topic.HistoryOf(partition)));
                yield return new HistoryFloor(topic.Id, partition.Partition, partition.Generation, offset);
                if (partition.PendingBase is { } pending)
                    yield return new HistoryFloor(topic.Id, partition.Partition, pending.Generation, 0);
            }
        }
    }

    /// <summary>
    /// Returns the last complete checkpoint at or before the start of the period. A restore to that start needs it,
    /// and this choice never expires the only complete checkpoint.
    /// </summary>
    private async Task<long> FindFirstRetainedAsync(Timeline timeline, CancellationToken cancellationToken)
    {
        var first = timeline.Horizon.FirstCheckpoint;
        if (period is null)
            return first;

        var now = time.GetUtcNow();
        await foreach (var checkpoint in ReadCheckpointsAsync(timeline, cancellationToken))
        {
            if (now - checkpoint.Time < period)
                break;
            if (checkpoint.IsComplete)
                first = checkpoint.Sequence;
        }

        return first;
    }

    private async Task WriteHorizonAsync(Timeline timeline, long first, CancellationToken cancellationToken)
    {
        var checkpoint = await repository.ReadCheckpointAsync(first, cancellationToken);
        var horizon = new Horizon { FirstCheckpoint = first, Floors = [.. FloorsOf(checkpoint, timeline.Horizon)] };
        var retained = new RetainedBlocks(horizon);

        // Until this horizon is stored, a sweep must not use conclusions that were drawn from it.
        var liveness = _liveness;
        _liveness = new PackLiveness();

        var catalogs = new List<string>();
        var sources = timeline.Sources.Where(source => source.First < first);
        await foreach (var segment in timeline.ReadAsync(sources, onDamage: null, cancellationToken))
        {
            // Only another process can have removed a catalog since the fold. The next run folds it again.
            if (!segment.IsCatalog)
                return;
            if (segment.Last >= first || (await liveness.FindAsync(segment, retained, cancellationToken)).Count > 0)
                catalogs.Add(segment.Key);
        }

        var key = ObjectKeys.Horizon(first);
        if (await repository.CreateDocumentAsync(key, horizon with { Catalogs = catalogs }, cancellationToken))
            _liveness = liveness;
    }
}
