using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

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
        var identity = new ClusterIdentity(ClusterLayout.AddTo(cluster, observed), "");
        var pods = brokers
            .Where(id => identity.RoleOf(id).Spec.Storage is { ReclaimPolicy: ReclaimPolicy.Delete })
            .Select(identity.PodOf)
            .ToList();
        return
        [
            .. from pvc in observed.InNamespace(ResourceType.PersistentVolumeClaims, identity.Namespace)
            where pvc.Label(MetadataKeys.Cluster) == identity.Name && !pvc.IsTerminating
            where pvc.Key.Name.Split('-', 3) is ["data", _, var pod] && pods.Contains(pod)
            orderby pvc.Key.Name
            select pvc,
        ];
    }
}
