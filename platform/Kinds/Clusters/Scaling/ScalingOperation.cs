using GitOpsKafka.Platform.Kinds.Clusters.Topology;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Scaling;

/// <summary>Adds or removes brokers, and moves their replicas. The target is the list of the desired brokers.</summary>
internal sealed class ScalingOperation() : OperationType("scaling")
{
    /// <summary>An autoscaler or <c>kubectl scale</c> can set it if the manifest does not.</summary>
    private const string ScaledField = "spec.brokers.replicas";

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
            RequestPath = IsScaledExternally(live) ? ScaledField : null,
        };
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed) =>
        NumberList.Format(ReadableClusters.Read(live).BrokerIds()) == record.Spec.Target
            ? OperationResult.Succeeded
            : OperationResult.Withdrawn("the spec now has other brokers");

    /// <summary>
    /// The scale subresource leaves a field without an owner if it had none. The worker records a scaling before it
    /// applies the manifest that requests it, so a later record has another cause.
    /// </summary>
    private static bool IsScaledExternally(KubeObject live) =>
        !FieldOwners.SinceLastApply(live, [new(ScaledField, null, null)]).IsEmpty
        || (
            !FieldOwners.IsKeyAppliedByUs(live, ScaledField)
            && string.CompareOrdinal(
                WriteTimeOf(live, MetadataKeys.Scaling),
                WriteTimeOf(live, MetadataKeys.DesiredHash)
            ) > 0
        );

    private static string WriteTimeOf(KubeObject live, string annotation) =>
        FieldOwners.LastWriteTime(live, $"metadata.annotations[{annotation}]");
}
