using System.Text.Json;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>
/// Recognizes the removals from a pod template that an earlier release did not notice (<see cref="AtomicPodFields"/>).
/// They wait for the next change of the cluster, so that an upgrade restarts no node. Pure.
/// </summary>
internal static class MissedRemovals
{
    /// <summary>Returns whether the object differs only by such removals, and the cluster is not changing.</summary>
    public static bool CanWait(ChildDifference child, KafkaCluster cluster, ObservedState observed)
    {
        if (child.Live is not { } live || !child.Additions.IsEmpty)
            return false;
        var removals = AtomicPodFields.RemovalsOf(child.Desired, live, MetadataKeys.FieldManager);
        return child.Deltas.All(delta => removals.Any(removal => removal.Path == delta.Path))
            && IsSettled(cluster, observed);
    }

    private static bool IsSettled(KafkaCluster cluster, ObservedState observed) =>
        observed.Find(ResourceKinds.ObjectOf(cluster.Key)) is { } live
        && !ReconcileProgress.IsReconciling(live)
        && !live.IsConditionTrue("Stalled")
        && !live.IsConditionTrue("RetryPending")
        && ResourceJson.TryRead<KafkaCluster>(live.Json) is { } current
        && JsonElement.DeepEquals(SpecOf(current), SpecOf(cluster));

    private static JsonElement SpecOf(KafkaCluster cluster) =>
        JsonSerializer.SerializeToElement(cluster.Spec, ResourceJson.Options);
}
