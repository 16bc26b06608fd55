namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// The offsets of one copied partition. They must be read in the order of the parameters, so that the target has every
/// record before the position, and none beyond the end of the source. Immutable.
/// </summary>
/// <param name="Position">The offset after the last record that Kafka Connect has stored as copied, or 0.</param>
/// <param name="TargetEnd">The end offset in the target, or 0 if the partition does not exist there.</param>
/// <param name="BacklogStart">The first offset of the source that may have a record to copy.</param>
/// <param name="TopicId">Null if the source has no topic IDs.</param>
public sealed record PartitionReading(
    long Position,
    long TargetEnd,
    OffsetRange Source,
    long BacklogStart,
    string? TopicId
)
{
    /// <summary>A lower bound for the number of records between the start of the source and the position.</summary>
    public long RecordsBeforePosition { get; init; }

    public bool IsMissingInTarget { get; init; }

    /// <summary>Whether the target has removed records from the start of the partition.</summary>
    public bool IsTrimmedInTarget { get; init; }

    /// <summary>The ID of the topic in the target. Null if it has none.</summary>
    public string? TargetTopicId { get; init; }
}
