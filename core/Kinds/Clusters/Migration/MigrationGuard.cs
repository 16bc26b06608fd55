using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>Blocks the changes between ZooKeeper and KRaft that a migration cannot make safely. Pure.</summary>
internal static class MigrationGuard
{
    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <param name="previous">The previous spec; null if there is none.</param>
    public static BlockReason? Check(KafkaCluster cluster, KafkaCluster? previous, ObservedState observed)
    {
        var record = cluster.Layout.Migration;
        if (FindModeProblem(cluster, previous, record, observed) is { } problem)
            return new BlockReason("ModeChange", problem);
        return record is { IsOver: false } && FindConflict(cluster, record, observed) is { } conflict
            ? new BlockReason("MigrationInProgress", conflict)
            : null;
    }

    /// <summary>
    /// Blocks the removal of brokers while they register with the controllers. No broker could then unregister them,
    /// and their registrations would prevent every later upgrade.
    /// </summary>
    public static BlockReason? CheckRemoval(KafkaCluster cluster, IEnumerable<Effect> scaling) =>
        cluster
            is {
                Spec.Zookeeper: null,
                Layout.Migration.Phase: MigrationPhase.CopyingMetadata or MigrationPhase.MigratingBrokers
            }
        && scaling.Any(effect => effect is ClusterEffect.EndBrokers)
            ? new BlockReason(
                "MigrationInProgress",
                "brokers cannot be removed before the migration reaches the phase DualWrite; keep them until then"
            )
            : null;

    private static string? FindModeProblem(
        KafkaCluster cluster,
        KafkaCluster? previous,
        MigrationRecord? record,
        ObservedState observed
    )
    {
        if (cluster.Spec.Zookeeper is not null)
        {
            if (record is { IsFinal: true })
                return "the migration to KRaft has been finalized, and ZooKeeper lacks the later changes; "
                    + "replace spec.zookeeper with spec.controllers again";
            if (record is null && LiveMigration.FindInRetainedVolumes(cluster, observed) is not null)
                return "the retained PVCs of the controllers show that this cluster has migrated to KRaft, so "
                    + "ZooKeeper's metadata is outdated; replace spec.zookeeper with spec.controllers, "
                    + "or delete all PVCs to start empty";
            return
                record is null
                && previous is { Spec.Zookeeper: null }
                && LiveMigration.CountServers(cluster, observed) == 0
                ? "the cluster stores its metadata in KRaft, and cannot migrate to ZooKeeper; "
                    + "revert the change to spec.zookeeper, or create a new cluster"
                : null;
        }

        var usesZooKeeper = record is { IsFinal: false } || previous?.Spec.Zookeeper is not null;
        if (usesZooKeeper && cluster.Spec.Controllers?.Storage is null)
            return "a migration from ZooKeeper needs spec.controllers with persistent storage; add it, or revert the "
                + "change to spec.zookeeper";
        return usesZooKeeper && record is null or { Phase: MigrationPhase.Reverted }
            ? "the ZooKeeper servers of the cluster do not exist; restore spec.zookeeper, and migrate when the "
                + "cluster is ready"
            : null;
    }

    private static string? FindConflict(KafkaCluster cluster, MigrationRecord record, ObservedState observed)
    {
        var spec = cluster.Spec;
        if (!KafkaVersions.IsOlder(spec.Version, "4.0"))
            return $"Kafka {spec.Version} cannot migrate from ZooKeeper; stay on 3.9 until the migration is complete";
        if (spec.Zookeeper is { } ensemble && ensemble.Replicas != record.Servers)
            return $"the ensemble has {record.Servers} ZooKeeper servers; set spec.zookeeper.replicas to that number";
        if (spec.Controllers is { } controllers && record.HasControllers && controllers.Replicas != record.Controllers)
            return $"the quorum has {record.Controllers} controllers, and cannot be resized until the migration is "
                + "complete; revert the change to spec.controllers.replicas";
        if (record.Phase != MigrationPhase.Preparing)
            return null;
        if (spec.Controllers?.Replicas > VoterChange.InitialVoterCount)
            return $"a migration can start at most {VoterChange.InitialVoterCount} controllers; add the others when "
                + "it is complete";
        // Controllers with an old metadata log would write it over the current metadata in ZooKeeper.
        ResourceType[] types = [ResourceType.StatefulSets, ResourceType.PersistentVolumeClaims];
        return
            types.SelectMany(type => LiveMigration.ObjectsOf(cluster, type, "controller", observed)).FirstOrDefault()
                is { } leftover
            ? $"{leftover.Key.Type.Kind} {leftover.Key.Name} belongs to earlier controllers, whose metadata would "
                + "replace that in ZooKeeper; delete it if the brokers do not use those controllers"
            : null;
    }
}
