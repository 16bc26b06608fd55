using GitOpsKafka.Contracts;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>One committed offset in an OffsetFetch response. Immutable.</summary>
/// <param name="Metadata">The text that the consumer committed with the offset. Null if it is empty.</param>
internal sealed record GroupOffset(PartitionId Partition, long Offset, string? Metadata)
{
    /// <summary>The leader epoch that is stored with the start offset of a share group. Otherwise 0.</summary>
    public int LeaderEpoch { get; init; }
}
