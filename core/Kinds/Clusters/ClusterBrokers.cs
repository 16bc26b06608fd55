using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Lists the desired brokers of all pools. Rules call it, so it accepts an invalid spec. Pure.</summary>
public static class ClusterBrokers
{
    private const int MaxReplicas = 1000;

    /// <summary>Returns the pools other than <c>spec.brokers</c>.</summary>
    public static IEnumerable<BrokerPoolSpec> Pools(this KafkaCluster cluster) =>
        cluster.Spec.BrokerPools?.OfType<BrokerPoolSpec>() ?? [];

    public static int BrokerCount(this KafkaCluster cluster) =>
        cluster.Spec.Brokers.Replicas + cluster.Pools().Sum(pool => Math.Clamp(pool.Replicas, 0, MaxReplicas));

    public static ImmutableSortedSet<int> BrokerIds(this KafkaCluster cluster) =>
        [.. cluster.Pools().Append(cluster.Spec.Brokers).SelectMany(cluster.BrokerIdsOf)];

    /// <summary>Returns the name of the pod of a desired broker or controller.</summary>
    public static string PodOf(this KafkaCluster cluster, int nodeId) => new ClusterIdentity(cluster, "").PodOf(nodeId);

    /// <summary>Returns the lowest IDs of a pool that are not retired.</summary>
    internal static IEnumerable<int> BrokerIdsOf(this KafkaCluster cluster, NodeRole pool) =>
        Enumerable
            .InfiniteSequence((pool as BrokerPoolSpec)?.FirstId ?? 0, step: 1)
            .Where(id => cluster.Spec.RetiredBrokers?.Contains(id) != true)
            .Take(Math.Min(pool.Replicas, MaxReplicas));
}
