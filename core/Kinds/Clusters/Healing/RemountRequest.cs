using System.ComponentModel;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>The request of self-healing to recreate a pod. Immutable.</summary>
public sealed record RemountRequest
{
    [Description("The name of the pod.")]
    public string Pod { get; init; } = "";

    [Description("The UID of the pod, so that the operation never deletes a second pod.")]
    public string PodUid { get; init; } = "";

    public override string ToString() => $"{Pod}/{PodUid}";

    internal static ClusterEffect.RemountVolumes EffectOf(KafkaOperation record)
    {
        var request = ClusterRequest.Remount.ParametersOf(record);
        return new(request.Pod, request.PodUid) { Reason = record.Action?.Reason };
    }
}
