using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Healing;

/// <summary>
/// The request of self-healing to recreate a pod. It has the UID, so it never deletes a second pod. Pure.
/// </summary>
internal static class RemountRequest
{
    public static string ValueOf(PodView pod) => $"{pod.Name}/{pod.Uid}";

    public static IEnumerable<ClusterEffect.Repair> Plan(KubeObject live, ObservedState observed)
    {
        if (
            ClusterRequest.Remount.PendingIn(live, observed) is [var request, ..]
            && request.Value.Split('/') is [var pod, var uid]
            && ReadableClusters.Contains(live)
        )
            yield return new ClusterEffect.RemountVolumes(pod, uid) { Reason = request.Action?.Reason };
    }
}
