namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>A partition and its leader. Immutable.</summary>
/// <param name="Leader">Null if the partition is offline.</param>
/// <param name="Replicas">The number of replicas.</param>
internal sealed record LivePartition(Guid TopicId, PartitionId Id, BrokerView? Leader, int LeaderEpoch, int Replicas)
{
    /// <summary>The brokers of the replicas, with the preferred leader first.</summary>
    public IReadOnlyList<int> ReplicaIds { get; init; } = [];

    public IReadOnlyList<int> InSyncReplicaIds { get; init; } = [];
}
