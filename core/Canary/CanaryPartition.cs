namespace GitOpsKafka.Core.Canary;

/// <summary>A partition of the canary topic, as one broker reports it. Immutable.</summary>
/// <param name="TopicId">The ID of the topic, which changes when the topic is recreated.</param>
/// <param name="Leader">Null if the partition is offline.</param>
/// <param name="Replicas">The broker IDs, with the preferred leader first. Never empty.</param>
public sealed record CanaryPartition(
    Guid TopicId,
    int Number,
    BrokerView? Leader,
    int LeaderEpoch,
    ImmutableArray<int> Replicas,
    ImmutableArray<int> InSyncReplicas
)
{
    /// <summary>The ID of the leader or, if the partition is offline, of the preferred leader.</summary>
    public int ServingBroker => Leader?.Id ?? Replicas[0];
}
