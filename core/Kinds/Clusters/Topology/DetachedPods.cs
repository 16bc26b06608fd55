using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// A StatefulSet has no gaps in its ordinals, so it ends at the first retired broker. The later pods are detached: they
/// keep their names and their template, the KafkaCluster controls them, and the worker recreates them. Pure. See
/// decision 0072.
/// </summary>
public static class DetachedPods
{
    /// <summary>Returns the ordinals of all pods that must exist for a StatefulSet.</summary>
    public static ImmutableSortedSet<int> MembersOf(KubeObject statefulSet) =>
        OrdinalsOf(statefulSet).Union(Enumerable.Range(0, ReplicasOf(statefulSet)));

    /// <summary>
    /// Returns the patches that must precede the creation of a StatefulSet, which would otherwise adopt its detached
    /// pods and delete them.
    /// </summary>
    public static IEnumerable<KubeObject> PlanDetachment(KubeObject statefulSet, ObservedState observed) =>
        from ordinal in OrdinalsOf(statefulSet)
        let pod = observed.Find(PodKey(statefulSet, ordinal))
        where pod is not null && !IsDetached(pod, statefulSet)
        select OwnerPatch(pod, statefulSet, isDetached: true);

    /// <summary>
    /// Returns the replicas of the StatefulSet. A retired broker is detached from the start of its drain, so that its
    /// removal changes the owner of no other pod.
    /// </summary>
    internal static int CountAttached(NodeRoleView role)
    {
        var firstGap = CountWithoutGap(role.DesiredOrdinals);
        var count = firstGap < role.Spec.Replicas ? firstGap : CountWithoutGap(role.Ordinals);
        return Math.Min(count, role.RemovedVolumes.FirstUnbound ?? count);
    }

    internal static IEnumerable<int> OrdinalsOf(NodeRoleView role) => role.Ordinals.Skip(CountAttached(role));

    internal static ImmutableSortedSet<int> OrdinalsOf(KubeObject statefulSet) =>
        NumberList.Parse(statefulSet.Annotation(MetadataKeys.DetachedPods));

    internal static int ReplicasOf(KubeObject statefulSet) => statefulSet.At("spec", "replicas")?.GetInt32() ?? 0;

    /// <summary>
    /// Recreates a StatefulSet that must give up pods. With an update, its controller could see the lower count before
    /// the new owner of the pods, and delete them all.
    /// </summary>
    internal static ChildDifference RecreateIfDetaching(ChildDifference child) =>
        child.Live is { } live && OrdinalsOf(child.Desired).Any(ordinal => ordinal < ReplicasOf(live))
            ? child with
            {
                MustBeRecreated = true,
            }
            : child;

    /// <summary>Returns whether the owner of the StatefulSet controls the pod.</summary>
    internal static bool IsDetached(KubeObject pod, KubeObject statefulSet) =>
        ControllerOf(pod) is { } uid && statefulSet.IsOwnedBy(uid);

    /// <summary>
    /// Makes the KafkaCluster the controller of a pod, or lets the StatefulSet adopt the pod again. The patch replaces
    /// all owners, so it requires that the pod has not changed.
    /// </summary>
    internal static KubeObject OwnerPatch(KubeObject pod, KubeObject statefulSet, bool isDetached) =>
        WithOwners(pod, [.. OwnersBesidesCluster(pod, statefulSet), ClusterReference(statefulSet, isDetached)]);

    /// <summary>
    /// Returns the patch that removes the KafkaCluster from the owners of a pod that its StatefulSet has adopted, or
    /// null. Until then, that reference keeps the pod from outliving a deleted cluster.
    /// </summary>
    internal static KubeObject? PlanRelease(KubeObject pod, KubeObject statefulSet) =>
        ControllerOf(pod) == statefulSet.Uid && pod.IsOwnedBy(ClusterUidOf(statefulSet))
            ? WithOwners(pod, [.. OwnersBesidesCluster(pod, statefulSet)])
            : null;

    internal static JsonObject ClusterReference(KubeObject statefulSet, bool isController)
    {
        var owners = statefulSet.At("metadata", "ownerReferences").Items();
        var reference = JsonObject.Create(
            owners.First(owner => OwnerReference.Read(owner).IsOfType(ResourceKinds.Clusters))
        )!;
        reference["controller"] = isController;
        return reference;
    }

    internal static ObjectKey PodKey(KubeObject statefulSet, int ordinal) =>
        new(ResourceType.Pods, statefulSet.Key.Namespace, $"{statefulSet.Key.Name}-{ordinal}");

    public static string? ControllerOf(KubeObject pod) =>
        OwnerReference.AllOf(pod).FirstOrDefault(owner => owner.IsController)?.Uid;

    private static string ClusterUidOf(KubeObject statefulSet) =>
        (string)ClusterReference(statefulSet, isController: false)["uid"]!;

    private static IEnumerable<JsonObject?> OwnersBesidesCluster(KubeObject pod, KubeObject statefulSet) =>
        pod.At("metadata", "ownerReferences")
            .Items()
            .Where(owner => owner.Text("uid") != ClusterUidOf(statefulSet))
            .Select(owner => JsonObject.Create(owner));

    private static KubeObject WithOwners(KubeObject pod, JsonArray owners) =>
        pod.ToApplyPatch(
            "metadata",
            new JsonObject { ["resourceVersion"] = pod.ResourceVersion, ["ownerReferences"] = owners }
        );

    private static int CountWithoutGap(IEnumerable<int> ordinals) =>
        ordinals.TakeWhile((ordinal, index) => ordinal == index).Count();
}
