using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations.Users;

/// <summary>Moves the revoked credentials of a user out of the status of its record.</summary>
internal sealed class UserHistoryLoop(OperationStore store) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("migrate", ResourceType.KafkaOperations) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type") == UserOperations.History.Name && KafkaOperation.Read(live) is { History: null };

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;
        var migrated = record with
        {
            History = record.Status.State ?? "{}",
            Status = record.Status with { State = null },
        };
        await store.WriteAsync(migrated, cancellationToken);
        return LoopResult.Done;
    }
}
