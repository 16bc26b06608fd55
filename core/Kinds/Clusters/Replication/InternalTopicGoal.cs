namespace GitOpsKafka.Core.Kinds.Clusters.Replication;

/// <summary>The replication that the spec of a cluster requires of one internal topic. Immutable.</summary>
/// <param name="Factor">The number of replicas, which is at most the number of brokers.</param>
/// <param name="MinIsr">The required <c>min.insync.replicas</c>, as far as one replica may still fail.</param>
public sealed record InternalTopicGoal(string Topic, int Factor, int MinIsr)
{
    /// <summary>Whether Kafka creates the topic without a <c>min.insync.replicas</c> of its own.</summary>
    public bool InheritsMinIsr { get; init; }

    /// <summary>Higher values are kept, because an administrator may have raised them with Kafka's tools.</summary>
    public bool IsMetBy(InternalTopicStatus topic) => topic.ReplicationFactor >= Factor && !LacksMinIsr(topic);

    public bool LacksMinIsr(InternalTopicStatus topic) => topic.MinInSyncReplicas < MinIsr;

    public override string ToString() => $"{Topic} to {Factor} replicas (min.insync.replicas {MinIsr})";
}
