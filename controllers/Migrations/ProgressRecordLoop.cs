using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Migrations;

/// <summary>Ends the records that 0.2.0 kept for work that only converges. That work continues without them.</summary>
internal sealed class ProgressRecordLoop(OperationStore store) : ControlLoop
{
    public override LoopSettings Settings { get; } = new("end", ResourceType.KafkaOperations) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type")
            is "internal-replication"
                or "migration"
                or "scaling"
                or "security-change"
                or "volume-removal"
                or "voter-change"
        && KafkaOperation.Read(live) is { IsFinished: false };

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;
        await new TrackedOperation(store, record).FinishAsync(
            OperationPhase.Unconfirmed,
            $"the work continues, and the status of {record.Resource} reports it from now on",
            cancellationToken
        );
        return LoopResult.Done;
    }
}
