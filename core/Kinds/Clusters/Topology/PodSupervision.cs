using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// The work of the StatefulSet controller that the worker must do instead: for <see cref="DetachedPods"/>, and while
/// that controller is stuck. It follows only from the live StatefulSet. Immutable.
/// </summary>
/// <param name="Missing">The PVCs and pods to create, in order.</param>
/// <param name="Surplus">The pods to delete.</param>
/// <param name="Returning">The patches that hand the pods that are no longer detached back to the StatefulSet.</param>
public sealed record PodSupervision(
    ImmutableArray<KubeObject> Missing,
    ImmutableArray<KubeObject> Surplus,
    ImmutableArray<KubeObject> Returning
)
{
    /// <summary>Returns the work for each StatefulSet of a live KafkaCluster that has any.</summary>
    public static IEnumerable<PodSupervision> Of(KubeObject cluster, ObservedState observed) =>
        from statefulSet in observed.InNamespace(ResourceType.StatefulSets, cluster.Key.Namespace)
        where statefulSet.IsOwnedBy(cluster.Uid) && !statefulSet.IsTerminating
        orderby statefulSet.Key.Name
        let work = OfStatefulSet(statefulSet, observed)
        where work is not { Missing.IsEmpty: true, Surplus.IsEmpty: true, Returning.IsEmpty: true }
        select work;

    /// <summary>
    /// Returns whether the controller fails at one pod, and so creates and deletes no later one. It tries in vain to
    /// add a new volume to an existing pod, and it cannot adopt a terminating pod. Source: processReplica in
    /// pkg/controller/statefulset of Kubernetes.
    /// </summary>
    private static bool IsControllerStuck(KubeObject statefulSet, ObservedState observed) =>
        Enumerable
            .Range(0, DetachedPods.ReplicasOf(statefulSet))
            .Select(ordinal => observed.Find(DetachedPods.PodKey(statefulSet, ordinal)))
            .OfType<KubeObject>()
            .Any(pod =>
                pod.IsOwnedBy(statefulSet.Uid) ? StatefulSetPods.LacksClaim(pod, statefulSet) : pod.IsTerminating
            );

    private static PodSupervision OfStatefulSet(KubeObject statefulSet, ObservedState observed)
    {
        var members = DetachedPods.MembersOf(statefulSet);
        var detached = DetachedPods.OrdinalsOf(statefulSet);
        var isStuck = IsControllerStuck(statefulSet, observed);
        var surplus = ImmutableArray.CreateBuilder<KubeObject>();
        var returning = ImmutableArray.CreateBuilder<KubeObject>();
        foreach (var view in PodView.Of(statefulSet, observed).Where(view => !view.IsTerminating))
        {
            var pod = observed.Find(new ObjectKey(ResourceType.Pods, statefulSet.Key.Namespace, view.Name))!;
            var isDetached = DetachedPods.IsDetached(pod, statefulSet);
            var hasEnded = pod.Status.Phase is "Failed" or "Succeeded";
            if ((isDetached || isStuck) && (hasEnded || !members.Contains(view.Ordinal)))
                surplus.Add(pod);
            else if (isDetached && !detached.Contains(view.Ordinal))
                returning.Add(DetachedPods.OwnerPatch(pod, statefulSet, isDetached: false));
            else if (DetachedPods.PlanRelease(pod, statefulSet) is { } release)
                returning.Add(release);
        }

        var missing = (isStuck ? members : detached).SelectMany(ordinal => FindMissing(statefulSet, ordinal, observed));
        return new PodSupervision([.. missing], surplus.ToImmutable(), returning.ToImmutable());
    }

    /// <summary>A pod that is not scheduled may wait for a PVC that was rejected, for example by a quota.</summary>
    private static IEnumerable<KubeObject> FindMissing(KubeObject statefulSet, int ordinal, ObservedState observed) =>
        observed.Find(DetachedPods.PodKey(statefulSet, ordinal)) switch
        {
            null => StatefulSetPods.Build(statefulSet, ordinal, observed),
            { IsTerminating: false } pod when pod.At("spec", "nodeName") is null => StatefulSetPods
                .Build(statefulSet, ordinal, observed)
                .Where(missing => missing.Key.Type == ResourceType.PersistentVolumeClaims),
            _ => [],
        };
}
