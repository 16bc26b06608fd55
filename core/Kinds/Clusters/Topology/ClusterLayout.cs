using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// The parts of a cluster that its spec no longer has, but that may still hold data. They are rendered like the other
/// parts until they are empty. The layout is derived from the live objects, so it survives a crash. Immutable.
/// </summary>
public sealed record ClusterLayout
{
    private static readonly ConditionalWeakTable<KafkaCluster, KafkaCluster> Converted = [];

    /// <summary>The layout of a cluster that consists of exactly what its spec declares.</summary>
    public static ClusterLayout AsDeclared { get; } = new();

    /// <summary>The pools that were removed from the spec, each without desired brokers.</summary>
    public ImmutableArray<BrokerPoolSpec> RemovedPools { get; init; } = [];

    /// <summary>The brokers that keep their generated objects until they are drained.</summary>
    public ImmutableSortedSet<int> LeavingBrokers { get; init; } = [];

    /// <summary>The volumes that were removed from the spec, by the name of their StatefulSet.</summary>
    internal ImmutableDictionary<string, RemovedVolumes> Volumes { get; init; } = [];

    /// <summary>The migration from ZooKeeper to KRaft, which may be over; null if there has been none.</summary>
    public MigrationRecord? Migration { get; init; }

    /// <summary>The change of the security in progress, or null. The spec is then that of its current phase.</summary>
    public SecurityConversion? Security { get; init; }

    /// <summary>The names of the internal principals, which only a cluster from before 0.3.0 may still share.</summary>
    internal IsolationPhase Isolation { get; init; } = IsolationPhase.Isolated;

    /// <summary>The brokers that are or were combined nodes; null if the spec alone describes them.</summary>
    public CombinedNodes? Combined { get; init; }

    /// <summary>The ZooKeeper servers or controllers that a migration or a rollback needs, and that the spec omits.</summary>
    internal NodeRole? UndeclaredRole { get; init; }

    /// <summary>Returns the cluster with its live layout, apart from the <see cref="LeavingBrokers"/>.</summary>
    /// <returns>The same instance if nothing is being removed and the cluster was never migrated.</returns>
    public static KafkaCluster AddTo(KafkaCluster cluster, ObservedState observed)
    {
        if (!ReferenceEquals(cluster.Layout, AsDeclared))
            return cluster;
        cluster = AddPoolsTo(cluster, observed);
        var volumes = RemovedVolumes.FindAll(cluster, observed);
        return volumes.IsEmpty ? cluster : cluster with { Layout = cluster.Layout with { Volumes = volumes } };
    }

    /// <summary>Like <see cref="AddTo"/>, for a caller that needs only the nodes and not their volumes.</summary>
    internal static KafkaCluster AddPoolsTo(KafkaCluster cluster, ObservedState observed)
    {
        if (!ReferenceEquals(cluster.Layout, AsDeclared))
            return cluster;
        var pools = PoolRecord.FindRemoved(cluster, observed);
        var conversion = SecurityConversion.Of(cluster, observed);
        if (LiveMigration.Of(cluster, observed) is { } migration)
            cluster = migration.IsOver
                ? Reuse(cluster, WithMigration(cluster, migration, observed))
                : WithMigration(cluster, migration, observed);
        else if (CombinedNodes.Of(cluster, observed) is { } combined)
            cluster = WithCombined(cluster, combined, observed);
        cluster = conversion?.ApplyTo(cluster) ?? cluster;
        var isolation = PrincipalIsolation.DesiredPhase(cluster, observed);
        if (isolation != IsolationPhase.Isolated)
            cluster = Reuse(cluster, cluster with { Layout = cluster.Layout with { Isolation = isolation } });
        return pools.IsEmpty ? cluster : cluster with { Layout = cluster.Layout with { RemovedPools = pools } };
    }

    internal static KafkaCluster WithMigration(KafkaCluster cluster, MigrationRecord record, ObservedState observed)
    {
        var undeclared = LiveMigration.FindUndeclaredRole(cluster, record, observed);
        return cluster with { Layout = cluster.Layout with { Migration = record, UndeclaredRole = undeclared } };
    }

    private static KafkaCluster WithCombined(KafkaCluster cluster, CombinedNodes combined, ObservedState observed)
    {
        var undeclared = CombinedNodes.FindUndeclaredControllers(cluster, observed);
        var isAsDeclared =
            (cluster.Spec.Controllers ?? undeclared) is null
            && combined.Voters == CombinedNodes.VotersOf(cluster.Spec.Brokers.Replicas);
        return isAsDeclared
            ? cluster
            : Reuse(
                cluster,
                cluster with
                {
                    Layout = new() { Combined = combined, UndeclaredRole = undeclared },
                }
            );
    }

    /// <summary>Reuses the instance with a permanent layout, because the rendered objects are cached by instance.</summary>
    private static KafkaCluster Reuse(KafkaCluster declared, KafkaCluster next)
    {
        if (Converted.TryGetValue(declared, out var known) && PermanentPartOf(known) == PermanentPartOf(next))
            return known;
        Converted.AddOrUpdate(declared, next);
        return next;

        static (MigrationRecord?, CombinedNodes?, NodeRole?, IsolationPhase) PermanentPartOf(KafkaCluster cluster) =>
            (
                cluster.Layout.Migration,
                cluster.Layout.Combined,
                cluster.Layout.UndeclaredRole,
                cluster.Layout.Isolation
            );
    }

    /// <summary>Returns the cluster with the given brokers in addition to the desired ones.</summary>
    public static KafkaCluster WithBrokers(KafkaCluster cluster, ImmutableSortedSet<int> brokers)
    {
        var leaving = brokers.Except(cluster.BrokerIds());
        return leaving.IsEmpty ? cluster : cluster with { Layout = cluster.Layout with { LeavingBrokers = leaving } };
    }
}
