using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>A volume of one node that has a <see cref="GrowthPolicy"/>. Immutable.</summary>
/// <param name="Name">The name of the PVC.</param>
/// <param name="Pvc">Null unless the PVC is bound and is not being deleted.</param>
public sealed record GrowingVolume(NodeObjects Node, Volume Volume, string Name, KubeObject? Pvc)
{
    public GrowthPolicy Policy => Volume.Growth!;

    public string LogDir => NodeRoleView.LogDirOf(Volume.Id);

    public string? StorageClass => Pvc?.At("spec")?.Text("storageClassName") is { Length: > 0 } name ? name : null;

    public Quantity Requested => Pvc is null ? Volume.Size : VolumeClaims.RequestOf(Pvc.Json);

    public Quantity Capacity => Pvc?.Status.Capacity ?? Quantity.Zero;

    public bool IsExpanding => Capacity < Requested;

    /// <summary>Whether the node has crashed after it found this volume full.</summary>
    public bool HasStoppedNode =>
        Node.Pod is { IsTerminating: false, VolumeReport: { IsFull: true } report }
        && NodeRoleView.VolumeIdOf(report.Volume) == Volume.Id;

    public static ImmutableArray<GrowingVolume> Of(KafkaCluster cluster, ObservedState observed)
    {
        var identity = new ClusterIdentity(BrokerScaling.WithExistingBrokers(cluster, observed), "");
        return
        [
            .. from node in NodeObjects.Of(cluster, observed)
            let role = identity.RoleOf(node.Id)
            from volume in role.Spec.Storage?.Volumes ?? []
            where volume.Growth is not null
            let key = role.PvcKey(volume.Id, node.Id - role.IdOffset)
            let pvc = node.Pvcs.FirstOrDefault(pvc =>
                pvc.Key == key && pvc is { IsTerminating: false, Status.Phase: "Bound" }
            )
            select new GrowingVolume(node, volume, key.Name, pvc),
        ];
    }

    public static IEnumerable<GrowthPolicy> PoliciesOf(KafkaCluster cluster) =>
        new ClusterIdentity(cluster, "")
            .Roles.SelectMany(role => role.Spec.Storage?.Volumes ?? [])
            .Select(volume => volume.Growth)
            .OfType<GrowthPolicy>();

    /// <summary>Limits a size to the maximum in the spec.</summary>
    public Quantity Limit(Quantity size) => size < Policy.MaxSize ? size : Policy.MaxSize;
}
