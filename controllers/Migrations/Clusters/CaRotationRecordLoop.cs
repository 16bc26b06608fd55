using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.Clusters.Certificates;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Migrations.Clusters;

/// <summary>
/// Ends the unfinished records of CA rotations from 0.2.0, whose server was the cluster ID. A rotation continues from
/// its Secret and a request from its annotation, each with a new record.
/// </summary>
internal sealed class CaRotationRecordLoop(OperationRecorder records) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("replace", ResourceType.KafkaOperations) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type") == CaRotationOperation.Instance.Name
        && KafkaOperation.Read(live) is { IsFinished: false, Spec: var spec }
        && spec.Server != spec.Resource;

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;
        var (result, message) = record.IsRunning
            ? (
                OperationPhase.Unconfirmed,
                "the rotation continues after the upgrade, but this record does not follow it"
            )
            : (OperationPhase.Withdrawn, "its request gets another record after the upgrade");
        await records.Track(record).FinishAsync(result, message, cancellationToken);
        return LoopResult.Done;
    }
}
