using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>Finds the PVCs of permanently removed controllers, if the reclaim policy is Delete. Pure.</summary>
internal static class LeftoverControllerPvcs
{
    public static IEnumerable<KubeObject> Of(KafkaCluster cluster, ObservedState observed)
    {
        if (
            cluster.Spec
                is not {
                    Zookeeper: null,
                    Controllers: { Storage: { ReclaimPolicy: ReclaimPolicy.Delete } storage } controllers
                }
            || cluster.Layout.Migration is { IsOver: false }
        )
            return [];
        var role = new ClusterIdentity(cluster, "").Voters;
        // While the StatefulSet has more replicas, its pods still use the PVCs.
        return observed.Find(role.StatefulSetKey)?.At("spec", "replicas")?.GetInt32() != controllers.Replicas
            ? []
            : from pvc in observed.InNamespace(ResourceType.PersistentVolumeClaims, cluster.Metadata.Namespace)
            where pvc.Label(MetadataKeys.Cluster) == cluster.Metadata.Name && !pvc.IsTerminating
            from volume in storage.Volumes
            let prefix = $"{NodeRoleView.PvcTemplateName(volume)}-{role.Name}-"
            where
                pvc.Key.Name.StartsWith(prefix, StringComparison.Ordinal)
                && int.TryParse(pvc.Key.Name.AsSpan(prefix.Length), out var ordinal)
                && ordinal >= controllers.Replicas
                && observed.Find(role.Identity.Key(ResourceType.Pods, $"{role.Name}-{ordinal}")) is null
            orderby pvc.Key.Name
            select pvc;
    }
}
