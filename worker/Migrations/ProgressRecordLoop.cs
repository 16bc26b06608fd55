using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations;

/// <summary>
/// Ends the records with which 0.2.0 only reported progress. Work that converges continues without a record. A CA
/// rotation continues from its Secret or its annotation with a new one, whose server is the resource instead of the
/// cluster ID.
/// </summary>
internal sealed class ProgressRecordLoop(OperationStore store) : ControlLoop
{
    public override LoopSettings Settings { get; } = new("end", ResourceType.KafkaOperations) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type")
            is "ca-rotation"
                or "internal-replication"
                or "migration"
                or "scaling"
                or "security-change"
                or "volume-removal"
                or "voter-change"
        && KafkaOperation.Read(live) is { IsFinished: false, Spec: var spec }
        && spec.Server != spec.Resource;

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;
        var (result, message) = record switch
        {
            { Spec.Type: not "ca-rotation" } => (
                OperationPhase.Unconfirmed,
                $"the work continues, and the status of {record.Resource} reports it from now on"
            ),
            { IsRunning: true } => (
                OperationPhase.Unconfirmed,
                "the rotation continues after the upgrade, but this record does not follow it"
            ),
            _ => (OperationPhase.Withdrawn, "its request gets another record after the upgrade"),
        };
        await new TrackedOperation(store, record).FinishAsync(result, message, cancellationToken);
        return LoopResult.Done;
    }
}
