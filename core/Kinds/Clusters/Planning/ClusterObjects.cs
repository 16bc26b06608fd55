using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>The differences between the generated objects of a cluster and the live objects. Immutable.</summary>
/// <param name="Outdated">The objects that are missing or differ, in apply order.</param>
/// <param name="Obsolete">The objects that were generated for the cluster and are no longer needed.</param>
/// <param name="Pvcs">The PVCs of the volumes that are being expanded.</param>
internal sealed record ClusterObjects(
    ImmutableArray<ChildDifference> Outdated,
    ImmutableArray<KubeObject> Obsolete,
    ImmutableArray<PvcExpansion> Pvcs
)
{
    /// <param name="uid">The uid of the live cluster; empty if it does not exist.</param>
    public static ClusterObjects Of(KafkaCluster cluster, string uid, ObservedState observed)
    {
        cluster = ClusterLayout.AddTo(cluster, observed);
        var rendered = RenderedCluster.Of(
            cluster,
            uid,
            observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.MetadataVersion
        );
        var desired = rendered.Objects;
        return new ClusterObjects(
            [
                .. desired
                    .Where(child => !IsOfUndeclaredRole(child, cluster))
                    .Select(child => EvictionHold.KeepHold(child, cluster, uid, observed))
                    .Select(child => VolumeExpansion.KeepTemplatesWhileFailing(child, observed))
                    .Select(child => rendered.Compare(child, observed))
                    .Select(DetachedPods.RecreateIfDetaching)
                    .Where(child => child.MustApply),
            ],
            [
                .. FindObsolete(cluster, uid, desired.Select(child => child.Key).ToHashSet(), observed),
                .. LeftoverControllerPvcs.Of(cluster, observed),
            ],
            VolumeExpansion.Of(cluster, observed)
        )
        {
            HasRemovedVolumes = !cluster.Layout.Volumes.IsEmpty,
        };
    }

    private bool HasRemovedVolumes { get; init; }

    public bool AreUpToDate => Outdated.IsEmpty && Obsolete.IsEmpty && !NeedVolumeExpansion && !HasRemovedVolumes;

    /// <summary>Whether a volume is smaller than desired.</summary>
    public bool NeedVolumeExpansion => Pvcs.Any(pvc => !pvc.IsExpanded);

    /// <inheritdoc cref="NodeRoleView.IsUndeclared"/>
    private static bool IsOfUndeclaredRole(KubeObject child, KafkaCluster cluster) =>
        cluster.Layout.UndeclaredRole is { } role
        && (child.Key.Type == ResourceType.StatefulSets || child.Key.Type == ResourceType.ConfigMaps)
        && child.Label(MetadataKeys.Role) == (role is ZooKeeperNodes ? "zookeeper" : "controller");

    /// <summary>
    /// Returns the objects that the cluster owns and no longer needs. A StatefulSet counts only if it is an empty pool.
    /// An object with another owner is ignored even if it has the cluster's label.
    /// </summary>
    private static IEnumerable<KubeObject> FindObsolete(
        KafkaCluster cluster,
        string uid,
        HashSet<ObjectKey> desired,
        ObservedState observed
    ) =>
        from type in ClusterRenderer.Types.Concat(OptionalTypes.All)
        from live in observed.InNamespace(type, cluster.Metadata.Namespace)
        where live.Label(MetadataKeys.Cluster) == cluster.Metadata.Name && !live.IsTerminating
        where !desired.Contains(live.Key) && live.IsOwnedBy(uid)
        where type != ResourceType.StatefulSets || IsEmptyPool(live)
        orderby live.Key.ToString()
        select live;

    private static bool IsEmptyPool(KubeObject statefulSet) =>
        statefulSet.Label(MetadataKeys.Pool) is not null && DetachedPods.MembersOf(statefulSet).IsEmpty;
}
