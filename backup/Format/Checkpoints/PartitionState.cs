using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format.Checkpoints;

/// <summary>A partition at a checkpoint. Immutable.</summary>
internal sealed record PartitionState
{
    public required int Partition { get; init; }

    /// <summary>
    /// The sequence number of the checkpoint that began this history. A new partition, a truncated log and a new base
    /// of a compacted topic each begin a history, which is read from the start of the log.
    /// </summary>
    public required long Generation { get; init; }

    /// <summary>The offset at which copying continues.</summary>
    public required long NextOffset { get; init; }

    /// <summary>The first offset that Kafka still had. Retention keeps all records from this offset on.</summary>
    public long LogStartOffset { get; init; }

    /// <summary>The leader epoch of the last batch that was read. Null if none was read.</summary>
    public int? LeaderEpoch { get; init; }

    /// <summary>The batch that has the offset before <see cref="NextOffset"/>. Null if it is unknown.</summary>
    public BatchIdentity? LastBatch { get; init; }

    /// <summary>When this history began. Null if the partition has never been readable.</summary>
    public DateTimeOffset? BeganAt { get; init; }

    /// <summary>The time of the last cut that this history reached. Null while its first copy is unfinished.</summary>
    public DateTimeOffset? CaughtUpAt { get; init; }

    /// <summary>Whether this history is unfinished, and replaces no earlier history of the partition.</summary>
    [JsonPropertyName("firstCopy"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFirstCopy { get; init; }

    /// <summary>Whether the partition had no leader in this round, so that its newest records may be missing.</summary>
    [JsonPropertyName("unavailable"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnavailable { get; init; }

    /// <summary>A new base that is still being copied, while this history continues. Usually null.</summary>
    public PendingBase? PendingBase { get; init; }

    /// <summary>When a new base was last discarded because it took too long. Usually null.</summary>
    public DateTimeOffset? BaseDiscardedAt { get; init; }
}
