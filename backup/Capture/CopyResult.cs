namespace GitOpsKafka.Backup.Capture;

/// <summary>The response to a <see cref="CopyRequest"/>. The packs are durable. Immutable.</summary>
/// <param name="Outcomes">One outcome for each task.</param>
internal sealed record CopyResult(IReadOnlyList<PackReference> Packs, IReadOnlyList<CopyOutcome> Outcomes)
{
    public static CopyResult Merge(IReadOnlyCollection<CopyResult> results) =>
        new([.. results.SelectMany(result => result.Packs)], [.. results.SelectMany(result => result.Outcomes)]);
}

/// <summary>How far a <see cref="CopyTask"/> got. Immutable.</summary>
/// <param name="Position">The offset before which all committed records are in the packs or in a gap.</param>
internal sealed record CopyOutcome(HistoryKey History, long Position)
{
    /// <summary>The leader epoch of the batch before <see cref="Position"/>. Null if it is unknown.</summary>
    public int? LastEpoch { get; init; }

    /// <summary>The batch before <see cref="Position"/>. Null if the task did not read it.</summary>
    public BatchIdentity? LastBatch { get; init; }

    /// <summary>The ranges that retention deleted before they were read.</summary>
    public IReadOnlyList<OffsetRange> Gaps { get; init; } = [];

    /// <summary>Whether compaction had removed a record from the offsets that were read.</summary>
    public bool HasCompactedOffsets { get; init; }

    /// <summary>Whether the log no longer has the records before <see cref="Position"/> that were copied.</summary>
    public bool IsTruncated { get; init; }

    /// <summary>Why the partition could not be read. Null if it could.</summary>
    public string? Failure { get; init; }
}

/// <summary>
/// The offsets from <paramref name="From"/> up to but not including <paramref name="To"/>. Immutable.
/// </summary>
internal sealed record OffsetRange(long From, long To);
