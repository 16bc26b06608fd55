using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>A broker or controller that must exist, with its pod and its PVCs. Immutable.</summary>
/// <param name="Name">The name of the pod.</param>
/// <param name="Pod">Null while the node has no pod.</param>
public sealed record NodeObjects(
    int Id,
    string Name,
    bool IsBroker,
    bool IsVoter,
    PodView? Pod,
    ImmutableArray<KubeObject> Pvcs
)
{
    public bool IsUp => Pod is { IsReady: true, IsTerminating: false };

    /// <summary>
    /// Whether a PVC is deleted and exists only because the pod still uses it, so that a restart loses the volume.
    /// </summary>
    public bool HoldsDeletedPvc =>
        Pod is { NodeName: not null, IsTerminating: false }
        && Pvcs.Any(pvc => pvc.IsTerminating && !VolumeClaims.WasNeverBound(pvc));

    /// <summary>
    /// Whether other work may be waiting for a requested drain of the node, which must therefore come first.
    /// </summary>
    public bool IsDrainUrgent => !IsUp || HoldsDeletedPvc;

    /// <summary>Whether the node has never had a machine or a volume, so that it has no data.</summary>
    public bool IsUnplaced =>
        Pod is { NodeName: null, FailureReason: not null } && Pvcs.All(VolumeClaims.WasNeverBound);

    /// <summary>Returns the controllers and then the brokers, including the brokers that are being drained.</summary>
    public static ImmutableArray<NodeObjects> Of(KafkaCluster cluster, ObservedState observed) =>
        [
            .. from role in new ClusterIdentity(BrokerScaling.WithExistingBrokers(cluster, observed), "").Roles
            where !role.IsZooKeeper
            let pods = PodView.FindByRole(role, observed).ToList()
            from ordinal in role.Ordinals
            let pod = pods.Find(pod => pod.Ordinal == ordinal)
            let volumes = role.MountedVolumes.Select(volume => volume.Id).Union(pod?.Volumes ?? [])
            let pvcs = volumes.Select(volume => observed.Find(role.PvcKey(volume, ordinal))).OfType<KubeObject>()
            select new NodeObjects(
                role.IdOffset + ordinal,
                role.PodName(ordinal),
                role.IsBroker,
                role.HasVote(ordinal),
                pod,
                [.. pvcs]
            ),
        ];
}
