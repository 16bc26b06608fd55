namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>
/// A range of offsets to read from a partition, and the progress, which the reader updates. Not
/// thread-safe.
/// </summary>
/// <param name="from">The first offset to read.</param>
/// <param name="end">The offset after the last one to read. It must not be beyond the last stable offset.</param>
internal sealed class PartitionRead(LivePartition partition, long from, long end)
{
    /// <summary>The value of <see cref="LastEpoch"/> that turns off the check for a truncated log.</summary>
    public const int UnknownEpoch = -1;

    public LivePartition Partition { get; set; } = partition;

    /// <summary>
    /// The next offset to read. It also advances over markers, aborted records and compacted offsets.
    /// </summary>
    public long Position { get; set; } = from;

    public long End => end;

    /// <summary>The leader epoch of the batch before <see cref="Position"/>.</summary>
    public int LastEpoch { get; set; } = UnknownEpoch;

    /// <summary>The batch that has the offset before <see cref="Position"/>. Null if it was not read.</summary>
    public RecordBatchHeader? LastBatch
    {
        get => field?.NextOffset >= Position ? field : null;
        set;
    }

    /// <summary>The most bytes of this partition in a response. The response's first batch can be larger.</summary>
    public int MaxBytes { get; init; } = int.MaxValue;

    /// <summary>Whether the topic is compacted, so that its last offsets may have no batch.</summary>
    public bool IsCompacted { get; init; }

    /// <summary>Whether compaction had removed a record from the offsets that were read.</summary>
    public bool HasCompactedOffsets { get; set; }

    /// <summary>The ranges that retention deleted before they were read. Each end is exclusive.</summary>
    public List<(long From, long To)> Gaps { get; } = [];

    /// <summary>Whether the log was truncated below <see cref="Position"/>, which ends the read.</summary>
    public bool IsTruncated { get; set; }

    /// <summary>Whether the topic was deleted, which ends the read.</summary>
    public bool IsDeleted { get; set; }

    /// <summary>Why the last attempt failed. Null if it succeeded.</summary>
    public string? Failure { get; set; }

    public bool IsComplete => Position >= End;
}
