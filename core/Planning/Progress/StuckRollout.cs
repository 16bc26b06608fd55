namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>
/// Finds a rolling update that waits for a pod that it should replace. With the feature gate MaxUnavailableStatefulSet,
/// which is on in Kubernetes 1.35.0 to 1.35.3, the StatefulSet controller deletes no pod while any pod is unready, so
/// a corrected template never reaches a broken pod. Kafka and ZooKeeper use <c>OnDelete</c> and are not affected. Pure.
/// Source: https://github.com/kubernetes/kubernetes/issues/137409.
/// </summary>
public static class StuckRollout
{
    /// <summary>Returns whether Kubernetes updates all pods of the StatefulSet, and some are outdated.</summary>
    public static bool IsRolling(KubeObject statefulSet) =>
        statefulSet.At("spec", "updateStrategy", "rollingUpdate", "partition")?.GetInt32() == 0
        && statefulSet.IsStatusCurrent
        && statefulSet.Status.UpdatedReplicas < statefulSet.Status.Replicas;

    /// <returns>
    /// The last pod that is outdated and unready. Null if there is none, or while a pod is being replaced or is unready
    /// with the newest template, which may be broken too.
    /// </returns>
    public static KubeObject? FindPod(KubeObject statefulSet, ObservedState observed)
    {
        if (!IsRolling(statefulSet))
            return null;
        KubeObject? broken = null;
        foreach (var key in StatefulSetMembers.PodsOf(statefulSet))
        {
            if (observed.Find(key) is not { IsTerminating: false } pod || !pod.IsOwnedBy(statefulSet.Uid))
                return null;
            if (pod.IsConditionTrue("Ready"))
                continue;
            if (pod.Label(StatefulSetMembers.RevisionLabel) == statefulSet.Status.UpdateRevision)
                return null;
            broken = pod;
        }

        return broken;
    }
}
