using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Security;

/// <summary>Changes <c>internalTls</c> or <c>authorization</c>. The target is the phase that the spec declares.</summary>
internal sealed class SecurityOperation() : OperationType("security-change")
{
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        if (SecurityRecord.Of(cluster) is null)
            yield break;
        var target = SecurityPhases.DeclaredBy(cluster.Spec);
        yield return new DueOperation($"{target}", SecurityText.GoalOf(target)) { HasStarted = true };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        $"{SecurityPhases.DeclaredBy(ReadableClusters.Read(live).Spec)}" == record.Spec.Target
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec now has another internalTls or authorization");
}
