using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Determines the Kafka cluster id that belongs to a KafkaCluster. Pure.</summary>
public static class KnownClusterId
{
    /// <param name="uid">The uid of the live KafkaCluster.</param>
    /// <returns>
    /// With KRaft, the id that GitOpsKafka generates. With ZooKeeper, the id that Kafka reported and the status
    /// records, or null until Kafka has reported it.
    /// </returns>
    public static string? Of(KafkaCluster cluster, string uid, ObservedState observed) =>
        ClusterRenderer.ClusterId(ClusterLayout.AddPoolsTo(cluster, observed), uid)
        ?? observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.ClusterId;
}
