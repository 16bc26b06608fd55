using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// The remaining objects of a cluster that is being deleted. A StatefulSet with another owner or no owner is not part
/// of the cluster, even if it has the cluster's label. Immutable.
/// </summary>
internal sealed class TeardownObjects(KubeObject live, ObservedState observed)
{
    /// <summary>The spec may no longer have the role of a remaining pod.</summary>
    private static readonly string[] RoleNames = ["brokers", "controllers", "zookeeper"];

    public ClusterIdentity Identity { get; } =
        new(ClusterLayout.AddTo(ResourceJson.Read<KafkaCluster>(live.Json), observed), live.Uid);

    /// <summary>Returns the step for this stage, or null if none of its objects remain.</summary>
    public Teardown? PlanNodeDeletion(TeardownStage stage, Func<string, bool> matchesRole)
    {
        var statefulSets = FindByRoleLabel(ResourceType.StatefulSets, matchesRole)
            .Where(statefulSet => statefulSet.IsOwnedBy(live.Uid))
            .ToImmutableArray();
        var pods = FindByRoleLabel(ResourceType.Pods, matchesRole)
            .Where(pod => IsMember(pod, pod.Key.Name))
            .Where(pod => !ForeignStatefulSets.Any(statefulSet => pod.IsOwnedBy(statefulSet.Uid)))
            .ToImmutableArray();
        if (statefulSets.IsEmpty && pods.IsEmpty)
            return null;
        var total = Math.Max(
            pods.Length,
            Identity.Roles.Where(role => matchesRole(role.Label)).Sum(role => role.Spec.Replicas)
        );
        // Pods are deleted with their StatefulSet. Only pods that outlive it are deleted individually.
        var toDelete = (statefulSets.IsEmpty ? pods : statefulSets).Where(IsNotTerminating).ToImmutableArray();
        return new Teardown(stage, total - pods.Length, total, toDelete, Names(pods.IsEmpty ? statefulSets : pods));
    }

    /// <inheritdoc cref="PlanNodeDeletion"/>
    public Teardown? PlanPvcDeletion()
    {
        var roles = Identity.Roles.Where(ShouldDeletePvcs).ToList();
        var pvcs = FindByRoleLabel(ResourceType.PersistentVolumeClaims, _ => true)
            .Where(pvc => roles.Exists(role => BelongsTo(pvc, role)))
            .Where(pvc => pvc.Key.Name.Split('-', 3) is ["data", _, var pod] && IsMember(pvc, pod))
            .ToImmutableArray();
        if (pvcs.IsEmpty)
            return null;
        var total = Math.Max(pvcs.Length, roles.Sum(role => role.Spec.Replicas * role.Spec.Storage!.Volumes.Count));
        return new Teardown(
            TeardownStage.Claims,
            total - pvcs.Length,
            total,
            [.. pvcs.Where(IsNotTerminating)],
            Names(pvcs)
        );
    }

    /// <inheritdoc cref="Volumes.RetainedVolumes.PoliciesOf"/>
    public IEnumerable<(KubeObject Claim, ReclaimPolicy Policy)> FindPolicies() =>
        from pvc in FindByRoleLabel(ResourceType.PersistentVolumeClaims, _ => true).Where(IsNotTerminating)
        where pvc.Key.Name.Split('-', 3) is ["data", _, var pod] && IsMember(pvc, pod)
        let storage = Identity.Roles.FirstOrDefault(role => BelongsTo(pvc, role))?.Spec.Storage
        where storage is not null
        select (pvc, storage.ReclaimPolicy);

    /// <summary>
    /// The labeled StatefulSets that the cluster does not own. Their PVCs are kept, because their current owner needs
    /// them.
    /// </summary>
    private IEnumerable<KubeObject> ForeignStatefulSets =>
        FindByRoleLabel(ResourceType.StatefulSets, _ => true).Where(statefulSet => !statefulSet.IsOwnedBy(live.Uid));

    /// <summary>The labels do not suffice, because a client pod or the clone of a PVC can have them too.</summary>
    private bool IsMember(KubeObject candidate, string podName)
    {
        var suffix = candidate.Label(MetadataKeys.Pool) is { } pool ? $"-{pool}" : "";
        var statefulSet = podName.TrimEnd("0123456789".ToCharArray());
        return !ForeignObjects.IsForeign(candidate)
            && RoleNames.Any(role => statefulSet == $"{live.Key.Name}-{role}{suffix}-");
    }

    private bool ShouldDeletePvcs(NodeRoleView role) =>
        role.Spec.Storage is { ReclaimPolicy: ReclaimPolicy.Delete }
        && !ForeignStatefulSets.Any(statefulSet => BelongsTo(statefulSet, role));

    private static bool BelongsTo(KubeObject generated, NodeRoleView role) =>
        generated.Label(MetadataKeys.Role) is var label
        && (label == role.Label || (role.IsBroker && label == CombinedNodes.Label))
        && generated.Label(MetadataKeys.Pool) == role.Pool?.Name;

    private IEnumerable<KubeObject> FindByRoleLabel(ResourceType type, Func<string, bool> matchesRole) =>
        from candidate in observed.InNamespace(type, live.Key.Namespace)
        where
            candidate.Label(MetadataKeys.Cluster) == live.Key.Name
            && matchesRole(candidate.Label(MetadataKeys.Role) ?? "")
        orderby candidate.Key.Name.Length, candidate.Key.Name
        select candidate;

    private static bool IsNotTerminating(KubeObject candidate) => !candidate.IsTerminating;

    private static ImmutableArray<string> Names(ImmutableArray<KubeObject> remaining) =>
        [.. remaining.Select(candidate => $"{candidate.Key.Type.Kind} {candidate.Key.Name}")];
}
