namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>A topic that exists. Immutable.</summary>
/// <param name="Id">The topic id, which changes when the topic is recreated. Empty if it has none.</param>
/// <param name="Partitions">The partitions, sorted by number from 0.</param>
internal sealed record LiveTopic(string Name, Guid Id, bool IsInternal, ImmutableArray<LivePartition> Partitions)
{
    public int ReplicationFactor => Partitions.IsEmpty ? 0 : Partitions.Min(partition => partition.Replicas);
}
