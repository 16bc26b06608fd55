using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quorums;

/// <summary>Adds or removes voters. The target is the desired number of controllers.</summary>
internal sealed class VoterOperation() : OperationType("voter-change")
{
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (VoterChange.Plan(cluster, live) is null)
            yield break;
        var count = cluster.Spec.Controllers!.Replicas;
        yield return new DueOperation($"{count}", $"bring the quorum to {Print.Count(count, "voter")}")
        {
            HasStarted = true,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        $"{ReadableClusters.Read(live).Spec.Controllers?.Replicas}" == record.Spec.Target
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec now has other controllers");
}
