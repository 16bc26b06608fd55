namespace GitOpsKafka.Backup.Capture;

/// <summary>The complete checkpoints that a report shows. Immutable.</summary>
/// <param name="First">The oldest one that is retained. Null if there is none.</param>
/// <param name="Recent">The latest ones, oldest first.</param>
internal sealed record RecoveryPoints(CheckpointSummary? First, IReadOnlyList<CheckpointSummary> Recent)
{
    private const int MaxRecent = 100;

    /// <summary>
    /// Reads only both ends of a backup, because one without retention has any number of checkpoints.
    /// </summary>
    /// <param name="onDamage">Receives the error of each damaged object, which is then skipped.</param>
    public static async Task<RecoveryPoints> ReadAsync(
        BackupRepository repository,
        Action<BackupException> onDamage,
        CancellationToken cancellationToken
    )
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var oldest = timeline.Horizon.FirstCheckpoint;
        var sources = timeline.Sources.Where(source => source.Last >= oldest).ToList();
        var first = await Read(sources).FirstOrDefaultAsync(cancellationToken);

        var recent = new List<CheckpointSummary>();
        foreach (var chunk in Enumerable.Reverse(sources).Chunk(8))
        {
            recent.InsertRange(0, await Read(Enumerable.Reverse(chunk)).ToListAsync(cancellationToken));
            if (recent.Count >= MaxRecent)
                break;
        }

        return new RecoveryPoints(first, [.. recent.TakeLast(MaxRecent)]);

        IAsyncEnumerable<CheckpointSummary> Read(IEnumerable<SegmentSource> selected) =>
            timeline
                .ReadAsync(selected, onDamage, cancellationToken)
                .SelectMany(segment => segment.Checkpoints)
                .Where(checkpoint => checkpoint.IsComplete && checkpoint.Sequence >= oldest)
                .Select(checkpoint => checkpoint.ToSummary());
    }

    public RecoveryPoints Append(CheckpointSummary point) =>
        new(First ?? point, [.. Recent.TakeLast(MaxRecent - 1), point]);

    /// <summary>Returns the points that remain after retention has expired those before the given one.</summary>
    public RecoveryPoints StartingAt(CheckpointSummary first) =>
        new(first, [.. Recent.Where(point => point.Sequence >= first.Sequence)]);
}
