namespace GitOpsKafka.Backup.Format;

/// <summary>
/// Reads the checkpoints and indexes that a backup had when the reader was opened. <see cref="BlockReader"/> reads the
/// records. Every failure is a <see cref="BackupException"/>. Thread-safe.
/// </summary>
internal sealed class BackupReader(BackupRepository repository, Timeline timeline)
{
    private readonly RetainedBlocks _retained = new(timeline.Horizon);

    public BackupRepository Repository => repository;

    /// <summary>The oldest retained checkpoint.</summary>
    public long FirstSequence => timeline.Horizon.FirstCheckpoint;

    /// <summary>The newest checkpoint, or 0 if there is none.</summary>
    public long LastSequence => timeline.Last;

    /// <summary>The damaged objects that this reader has found so far, even if no record is lost with them.</summary>
    public IReadOnlyList<DamagedObject> DamagedObjects => timeline.Log.Objects;

    /// <summary>Opens a backup without writing to it. Retention may delete the oldest objects meanwhile.</summary>
    public static async Task<BackupReader> OpenAsync(
        BackupRepository repository,
        CancellationToken cancellationToken
    ) => new(repository, await Timeline.LoadAsync(repository, cancellationToken));

    /// <summary>
    /// Opens a backup for a restore, and suspends retention until <see cref="RestorePins.ReleaseAsync"/>. Until then,
    /// each reader with the same ID yields the same blocks for a checkpoint, so that the restore can resume by count.
    /// </summary>
    public static async Task<BackupReader> OpenPinnedAsync(
        BackupRepository repository,
        string restoreId,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var horizon = await RestorePins.AcquireAsync(repository, restoreId, time, cancellationToken);
        return new BackupReader(repository, await Timeline.LoadAsync(repository, horizon, cancellationToken));
    }

    /// <summary>Lists the retained checkpoints and their topics, with about one request for each catalog.</summary>
    public Task<BackupListing> ListAsync(CancellationToken cancellationToken) =>
        ListAsync(onDamage: null, cancellationToken);

    /// <param name="onDamage">Receives the error of each damaged object that has been found.</param>
    public async Task<BackupListing> ListAsync(Action<BackupException>? onDamage, CancellationToken cancellationToken)
    {
        var checkpoints = new List<CheckpointInfo>();
        var topics = new TopicSpanList();
        var lost = new List<LostCheckpoints>();
        var sources = timeline.Sources.Where(source => source.Last >= FirstSequence);
        await foreach (var segment in timeline.ReadAsync(sources, timeline.Log.Add, cancellationToken))
        {
            if (segment.Loss is { } loss && loss.Last >= FirstSequence)
                lost.Add(loss);
            checkpoints.AddRange(segment.Checkpoints.Where(checkpoint => checkpoint.Sequence >= FirstSequence));
            topics.AddRange(segment.Topics.Where(span => span.Last >= FirstSequence));
        }

        foreach (var error in timeline.Log.Errors)
            onDamage?.Invoke(error);
        return new BackupListing(checkpoints, topics.Spans) { Lost = lost };
    }

    public async Task<Checkpoint> ReadCheckpointAsync(long sequence, CancellationToken cancellationToken)
    {
        if (sequence >= FirstSequence && sequence <= LastSequence)
            return await timeline.ReadCheckpointAsync(sequence, cancellationToken);

        var retained = LastSequence == 0 ? "It has none yet" : $"It has {FirstSequence} to {LastSequence}";
        throw new BackupException(
            BackupReasons.BackupNotFound,
            $"The backup in {Repository.Location} has no checkpoint {sequence}. {retained}. "
                + "Run 'gitopskafka backup list' to choose one."
        );
    }

    /// <summary>
    /// Yields the blocks that some topics have at a checkpoint, without downloading records. Each partition's blocks
    /// ascend. Partitions are interleaved as they are stored, which is the cheapest order to download them in, so
    /// prefer one call for all topics to a call for each.
    /// </summary>
    /// <param name="topics">Topics of the checkpoint. To select partitions, pass a copy that has only those.</param>
    /// <param name="onLoss">
    /// Receives each range from the log start offset on whose index is unreadable, before the next block of its
    /// partition is yielded. If it is null, such a range is an error.
    /// </param>
    public IAsyncEnumerable<BlockEntry> ListBlocksAsync(
        Checkpoint checkpoint,
        IEnumerable<TopicState> topics,
        Action<LostRange>? onLoss,
        CancellationToken cancellationToken
    ) => ListBlocksAsync(checkpoint, topics, fromSequence: 0, onLoss, cancellationToken);

    /// <summary>Continues a listing at the catalog or checkpoint that contains a sequence number.</summary>
    public IAsyncEnumerable<BlockEntry> ListBlocksAsync(
        Checkpoint checkpoint,
        IEnumerable<TopicState> topics,
        long fromSequence,
        Action<LostRange>? onLoss,
        CancellationToken cancellationToken
    )
    {
        onLoss ??= loss => throw Damage.ToError(Repository.Location, loss.Cause);
        var cursors =
            from topic in topics
            from partition in topic.Partitions
            select new HistoryCursor(
                topic.HistoryOf(partition),
                partition.LogStartOffset,
                partition.NextOffset,
                onLoss
            );
        return new HistoryScan(timeline, checkpoint.Sequence, cursors) { FromSequence = fromSequence }
            .ListAsync(cancellationToken)
            .Where(_retained.Contains);
    }
}
