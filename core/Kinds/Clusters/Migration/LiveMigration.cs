using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Migration;

/// <summary>Derives the state of a migration from the live objects of a cluster. Pure.</summary>
public static class LiveMigration
{
    /// <returns>Null if the cluster has always had the mode that its spec declares.</returns>
    public static MigrationRecord? Of(KafkaCluster cluster, ObservedState observed)
    {
        var record = FindRecord(cluster, observed);
        if (
            record is { Phase: not MigrationPhase.Reverted }
            || cluster.Spec is not { Zookeeper: null, Controllers: not null }
        )
            return record;
        // Nothing records the first phase, because the spec may have been changed with kubectl.
        return CountServers(cluster, observed) is > 0 and var servers
            ? new MigrationRecord(MigrationPhase.Preparing, record?.Step ?? 0, "", servers, Controllers: 0)
            : record ?? FindInRetainedVolumes(cluster, observed);
    }

    /// <summary>
    /// Returns whether a broker may run in ZooKeeper mode, and so cannot serve requests about the quorum.
    /// </summary>
    public static bool MayHaveZooKeeperBrokers(this KafkaCluster cluster, ObservedState observed) =>
        Of(cluster, observed) is { } record
            ? record.HasZooKeeperBrokers || record.Phase == MigrationPhase.MigratingBrokers
            : cluster.Spec.Zookeeper is not null;

    /// <summary>
    /// Returns the nodes that the spec no longer declares, as far as their StatefulSet describes them: the ZooKeeper
    /// servers in a migration, and the controllers in a rollback. Null if there are none.
    /// </summary>
    internal static NodeRole? FindUndeclaredRole(KafkaCluster cluster, MigrationRecord record, ObservedState observed)
    {
        if (cluster.Spec.Zookeeper is null && record.HasEnsemble)
            return new ZooKeeperNodes { Replicas = record.Servers, Storage = StorageOf("zookeeper") };
        return cluster.Spec.Controllers is null && record.HasControllers
            ? new NodeRole { Replicas = record.Controllers, Storage = StorageOf("controllers") }
            : null;

        Storage? StorageOf(string role) =>
            VolumeClaims.TemplatesOf(cluster.FindGenerated(ResourceType.StatefulSets, role, observed)).ToList()
                is { Count: > 0 } volumes
                ? new Storage { Volumes = volumes }
                : null;
    }

    /// <summary>Returns the number of ZooKeeper servers that exist or are configured; 0 without an ensemble.</summary>
    internal static int CountServers(KafkaCluster cluster, ObservedState observed)
    {
        var config = cluster
            .FindGenerated(ResourceType.ConfigMaps, "zookeeper-config", observed)
            ?.At("data", ZooKeeperConfig.File);
        return config?.GetString()?.Split('\n').Count(line => line.StartsWith("server.", StringComparison.Ordinal))
            ?? cluster
                .FindGenerated(ResourceType.StatefulSets, "zookeeper", observed)
                ?.At("spec", "replicas")
                ?.GetInt32()
            ?? 0;
    }

    /// <summary>Returns the StatefulSets, pods or PVCs that have a role label, sorted by name.</summary>
    public static IEnumerable<KubeObject> ObjectsOf(
        KafkaCluster cluster,
        ResourceType type,
        string role,
        ObservedState observed
    ) =>
        from live in observed.Objects.ContainsKey(type) ? observed.InNamespace(type, cluster.Metadata.Namespace) : []
        where live.Label(MetadataKeys.Cluster) == cluster.Metadata.Name && live.Label(MetadataKeys.Role) == role
        orderby live.Key.Name
        select live;

    private static MigrationRecord? FindRecord(KafkaCluster cluster, ObservedState observed)
    {
        KubeObject?[] holders =
        [
            cluster.FindGenerated(ResourceType.ConfigMaps, "brokers-config", observed),
            cluster.FindGenerated(ResourceType.StatefulSets, "brokers", observed),
            cluster.FindGenerated(ResourceType.ConfigMaps, "controllers-config", observed),
            cluster.FindGenerated(ResourceType.StatefulSets, "controllers", observed),
        ];
        return holders
            .Select(holder => AnnotationJson.TryRead<MigrationRecord>(holder?.Annotation(MigrationRecord.Annotation)))
            .MaxBy(record => record?.Step);
    }

    internal static MigrationRecord? FindInRetainedVolumes(KafkaCluster cluster, ObservedState observed)
    {
        if (cluster.FindGenerated(ResourceType.StatefulSets, "controllers", observed) is not null)
            return null;
        var id = ObjectsOf(cluster, ResourceType.PersistentVolumeClaims, "controller", observed)
            .Where(pvc => !pvc.IsTerminating)
            .Select(pvc => pvc.Annotation(MigrationRecord.ClusterIdAnnotation))
            .FirstOrDefault(id => !string.IsNullOrEmpty(id));
        return id is null
            ? null
            : new MigrationRecord(MigrationPhase.Completed, Step: 0, id, Servers: 0, Controllers: 0);
    }
}
