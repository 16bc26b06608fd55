namespace GitOpsKafka.Clients.Kafka.Calls;

/// <summary>The offset of the next record that a consumer group reads from a partition. Immutable.</summary>
/// <param name="Metadata">The text that the consumer committed with the offset. Null if it is empty.</param>
internal sealed record CommittedOffset(PartitionId Partition, long Offset, string? Metadata)
{
    /// <summary>The leader epoch that is stored with the start offset of a share group. Otherwise 0.</summary>
    public int LeaderEpoch { get; init; }
}
