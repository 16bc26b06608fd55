using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>
/// The pod and the PVCs that a replacement deletes. They are recorded first, because their successors have the same
/// names, and a repeated step must not delete those. Immutable.
/// </summary>
/// <param name="Pvcs">The UIDs of the PVCs.</param>
/// <param name="Sizes">The requested sizes of the PVCs, by name.</param>
public sealed record NodeReplacement(
    int NodeId,
    string? PodUid,
    IReadOnlyList<string> Pvcs,
    IReadOnlyDictionary<string, Quantity> Sizes
)
{
    /// <summary>Returns the replacement that is about to delete something or has done so, or null.</summary>
    public static NodeReplacement? RecordedIn(KafkaOperation record) =>
        record.Status.ReadState<NodeReplacement>() is { Pvcs: not null } begun ? begun : null;

    /// <summary>
    /// Returns whether the node has received all its PVCs after a request. Another operation has then replaced it, such
    /// as self-healing, or the same request with a record that is lost.
    /// </summary>
    public static bool IsOutdated(KafkaOperation record, NodeObjects node) =>
        !node.Pvcs.IsEmpty
        && node.Pvcs.All(pvc => pvc.At("metadata", "creationTimestamp")?.GetDateTimeOffset() > record.Spec.RequestedAt);

    public static NodeReplacement Of(NodeObjects node) =>
        new(
            node.Id,
            node.Pod?.Uid,
            [.. node.Pvcs.Select(pvc => pvc.Uid)],
            node.Pvcs.ToDictionary(pvc => pvc.Key.Name, pvc => VolumeClaims.RequestOf(pvc.Json))
        );

    /// <summary>Returns whether something is deleted. From then on, the replacement must be completed.</summary>
    public bool HasBegun(NodeObjects node) =>
        Pvcs.Count == 0
            ? node.Pod is not { IsTerminating: false } pod || pod.Uid != PodUid
            : OldPvcsOf(node).Count(pvc => !pvc.IsTerminating) < Pvcs.Count;

    public IEnumerable<KubeObject> OldPvcsOf(NodeObjects node) => node.Pvcs.Where(pvc => Pvcs.Contains(pvc.Uid));

    /// <summary>
    /// Returns whether the pod must be deleted: it is the old one, it holds an old PVC, or it was created while its PVC
    /// was terminating. An older StatefulSet controller never creates that PVC again (Kubernetes issue 74374).
    /// </summary>
    public bool MustDeletePod(NodeObjects node) =>
        node.Pod is { IsTerminating: false } pod
        && (
            pod.Uid == PodUid
            || (
                OldPvcsOf(node).Any()
                    ? pod.NodeName is not null
                    : pod.NodeName is null && node.Pvcs.Length < pod.Volumes.Count
            )
        );

    internal static ClusterEffect.ReplaceNode EffectOf(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var id = ClusterRequest.Replace.ParametersOf(record).NodeId;
        var node = NodeObjects.Of(ReadableClusters.Read(live), observed).FirstOrDefault(node => node.Id == id);
        return new ClusterEffect.ReplaceNode(id, node?.Name) { Reason = record.Action?.Reason };
    }
}
