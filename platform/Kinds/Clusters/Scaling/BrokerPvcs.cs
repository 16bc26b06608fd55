using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>Finds the PVCs that removed brokers leave behind. Pure.</summary>
public static class BrokerPvcs
{
    /// <returns>
    /// The PVCs to delete with the brokers, sorted by name. Empty if the reclaim policy retains volumes.
    /// </returns>
    public static ImmutableArray<KubeObject> FindToDelete(
        KafkaCluster cluster,
        ImmutableSortedSet<int> brokers,
        ObservedState observed
    )
    {
        if (cluster.Spec.Brokers.Storage is not { ReclaimPolicy: ReclaimPolicy.Delete })
            return [];
        var role = new ClusterIdentity(cluster, "").Brokers;
        string[] suffixes = [.. brokers.Select(id => $"-{role.Name}-{id - role.IdOffset}")];
        return
        [
            .. from pvc in observed.InNamespace(ResourceType.PersistentVolumeClaims, role.Identity.Namespace)
            where pvc.Label(MetadataKeys.Cluster) == role.Identity.Name && !pvc.IsTerminating
            where suffixes.Any(suffix => pvc.Key.Name.EndsWith(suffix, StringComparison.Ordinal))
            orderby pvc.Key.Name
            select pvc,
        ];
    }
}
