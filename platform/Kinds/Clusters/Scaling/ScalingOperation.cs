using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>Adds or removes brokers, and moves their replicas. The target is the list of the desired brokers.</summary>
internal sealed class ScalingOperation() : OperationType("scaling")
{
    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        if (ScalingRecord.Of(live) is null)
            yield break;
        var brokers = ReadableClusters.Read(live).BrokerIds();
        yield return new DueOperation(
            NumberList.Format(brokers),
            $"scale to {Print.Count(brokers.Count, "broker")}, and move the replicas"
        )
        {
            HasStarted = true,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        NumberList.Format(ReadableClusters.Read(live).BrokerIds()) == record.Spec.Target
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec now has other brokers");
}
