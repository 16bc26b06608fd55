using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Replication;

/// <summary>The replication of a topic that Kafka creates for itself. Immutable.</summary>
public sealed record InternalTopicStatus
{
    [Description("Name of the topic.")]
    public string Name { get; init; } = "";

    [Description("Lowest number of replicas among its partitions.")]
    public int ReplicationFactor { get; init; }

    [Description("The topic's own min.insync.replicas. It is absent if the topic uses that of the brokers.")]
    public int? MinInSyncReplicas { get; init; }
}
