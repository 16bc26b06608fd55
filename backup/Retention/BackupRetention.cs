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

    /// <summary>Returns whether a run would now expire a checkpoint that another period keeps.</summary>
    /// <inheritdoc cref="RunAsync" path="/exception"/>
    public async Task<bool> ExpiresMoreThanAsync(TimeSpan? other, CancellationToken cancellationToken)
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var kept = await new BackupRetention(repository, other, time).FindFirstRetainedAsync(
            timeline,
            cancellationToken
        );
        return (await FindFirstRetainedAsync(timeline, cancellationToken))?.Sequence > (kept?.Sequence ?? 0);
    }

    /// <exception cref="BackupException">The store failed, or the hash chain is broken.</exception>
    public async Task<RetentionResult> RunAsync(CancellationToken cancellationToken)
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var log = timeline.Log;
        var checkpoint = await FindFirstRetainedAsync(timeline, cancellationToken);
        var first = checkpoint?.Sequence ?? 0;
        var pins = await RestorePins.ListActiveAsync(repository, time, cancellationToken);
        var advances = pins.Count == 0 && first > timeline.Horizon.FirstCheckpoint;
        if (await CatalogFolder.FoldAsync(repository, timeline, advances ? first : 0, cancellationToken))
            timeline = await Timeline.LoadAsync(repository, timeline.Horizon, cancellationToken);
        if (advances)
        {
            await WriteHorizonAsync(timeline, checkpoint!, cancellationToken);
            timeline = await Timeline.LoadAsync(repository, cancellationToken);
        }

        // The pins are read after the horizon, so a restore that pins later cannot use an older horizon.
        pins = await RestorePins.ListActiveAsync(repository, time, cancellationToken);
        var deleted = 0;
        if (pins.Count == 0)
            deleted = await new Sweeper(repository, timeline, _liveness).SweepAsync(cancellationToken);

        // This follows the sweep, because it may need space.
        await CopyRepair.RunAsync(repository, timeline, cancellationToken);
        _liveness.Keep(timeline.Horizon.Catalogs);
        _lastRun = (timeline.Last, time.GetUtcNow());
        var oldest = await ReadCheckpointsAsync(timeline, cancellationToken)
            .FirstOrDefaultAsync(checkpoint => checkpoint.IsComplete, cancellationToken);
        return new RetentionResult(oldest, deleted, pins) { Damaged = [.. log.Objects.Union(timeline.Log.Objects)] };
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
    /// <returns>Null if no readable checkpoint after the horizon is that old.</returns>
    private async Task<Checkpoint?> FindFirstRetainedAsync(Timeline timeline, CancellationToken cancellationToken)
    {
        if (period is null)
            return null;

        var now = time.GetUtcNow();
        var candidates = ReadCheckpointsAsync(timeline, cancellationToken)
            .TakeWhile(checkpoint => now - checkpoint.Time >= period)
            .Where(checkpoint => checkpoint.IsComplete && checkpoint.Sequence > timeline.Horizon.FirstCheckpoint)
            .Select(checkpoint => checkpoint.Sequence);
        await foreach (var sequence in candidates.Reverse())
        {
            try
            {
                return await timeline.ReadCheckpointAsync(sequence, cancellationToken);
            }
            catch (BackupException error) when (Damage.Of(error) is not null)
            {
                timeline.Log.Add(error);
            }
        }

        return null;
    }

    private async Task WriteHorizonAsync(Timeline timeline, Checkpoint checkpoint, CancellationToken cancellationToken)
    {
        var first = checkpoint.Sequence;
        var horizon = new Horizon { FirstCheckpoint = first, Floors = [.. FloorsOf(checkpoint, timeline.Horizon)] };

        // Until this horizon is stored, a sweep must not use conclusions that were drawn from it.
        var liveness = _liveness;
        _liveness = new PackLiveness();
        var needed = await NeededSources.FindAsync(
            timeline,
            checkpoint,
            new RetainedBlocks(horizon),
            liveness,
            cancellationToken
        );

        // The objects that another process has expired meanwhile would be recorded as damaged.
        var current = await Timeline.ReadHorizonAsync(repository, cancellationToken);
        if (current.FirstCheckpoint != timeline.Horizon.FirstCheckpoint)
            return;

        var unfolded = needed
            .FindAll(source => !source.IsCatalog)
            .ConvertAll(source => new CheckpointRange(source.First, source.Last));
        horizon = horizon with
        {
            Catalogs = [.. needed.Where(source => source.IsCatalog).Select(source => source.Key)],
            Unfolded = unfolded.Count > 0 ? unfolded : null,
        };
        if (await repository.CreateDocumentAsync(ObjectKeys.Horizon(first), horizon, cancellationToken))
            _liveness = liveness;
    }
}
