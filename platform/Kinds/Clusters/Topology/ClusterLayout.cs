using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters.Volumes;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Topology;

/// <summary>
/// The parts of a cluster that its spec no longer has, but that may still hold data. They are rendered like the other
/// parts until they are empty. The layout is derived from the live objects, so it survives a crash. Immutable.
/// </summary>
public sealed record ClusterLayout
{
    /// <summary>The layout of a cluster that consists of exactly what its spec declares.</summary>
    public static ClusterLayout AsDeclared { get; } = new();

    /// <summary>The pools that were removed from the spec, each without desired brokers.</summary>
    public ImmutableArray<BrokerPoolSpec> RemovedPools { get; init; } = [];

    /// <summary>The brokers that keep their generated objects until they are drained.</summary>
    public ImmutableSortedSet<int> LeavingBrokers { get; init; } = [];

    /// <summary>The volumes that were removed from the spec, by the name of their StatefulSet.</summary>
    internal ImmutableDictionary<string, RemovedVolumes> Volumes { get; init; } = [];

    /// <summary>Returns the cluster with its live layout, apart from the <see cref="LeavingBrokers"/>.</summary>
    /// <returns>The same instance if nothing is being removed.</returns>
    public static KafkaCluster AddTo(KafkaCluster cluster, ObservedState observed)
    {
        if (!ReferenceEquals(cluster.Layout, AsDeclared))
            return cluster;
        cluster = AddPoolsTo(cluster, observed);
        var volumes = RemovedVolumes.FindAll(cluster, observed);
        return volumes.IsEmpty ? cluster : cluster with { Layout = cluster.Layout with { Volumes = volumes } };
    }

    /// <summary>Like <see cref="AddTo"/>, for a caller that needs only the nodes and not their volumes.</summary>
    internal static KafkaCluster AddPoolsTo(KafkaCluster cluster, ObservedState observed) =>
        ReferenceEquals(cluster.Layout, AsDeclared)
        && PoolRecord.FindRemoved(cluster, observed) is { IsEmpty: false } pools
            ? cluster with
            {
                Layout = new ClusterLayout { RemovedPools = pools },
            }
            : cluster;

    /// <summary>Returns the cluster with the given brokers in addition to the desired ones.</summary>
    public static KafkaCluster WithBrokers(KafkaCluster cluster, ImmutableSortedSet<int> brokers)
    {
        var leaving = brokers.Except(cluster.BrokerIds());
        return leaving.IsEmpty ? cluster : cluster with { Layout = cluster.Layout with { LeavingBrokers = leaving } };
    }
}
