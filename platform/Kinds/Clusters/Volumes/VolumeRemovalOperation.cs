using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Volumes;

/// <summary>Empties and releases a volume that the spec omits. The target is its StatefulSet, a slash and its ID.</summary>
internal sealed class VolumeRemovalOperation() : OperationType("volume-removal")
{
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed) =>
        from role in ClusterLayout.AddTo(ReadableClusters.Read(live), observed).Layout.Volumes
        from id in role.Value.RetiringIds.Union(role.Value.Released)
        orderby role.Key, id
        select new DueOperation($"{role.Key}/{id}", $"empty and remove volume {id} of {role.Key}")
        {
            HasStarted = true,
        };

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        var declared =
            from role in new ClusterIdentity(ReadableClusters.Read(live), "").Roles
            from volume in role.Spec.Storage?.Volumes ?? []
            select $"{role.Name}/{volume.Id}";
        return declared.Contains(record.Spec.Target)
            ? OperationResult.Withdrawn("the spec has the volume again")
            : OperationResult.Succeeded;
    }
}
