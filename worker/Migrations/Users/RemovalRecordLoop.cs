using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Migrations.Users;

/// <summary>
/// Replaces a waiting removal of 0.2.0, which has its parameters in the status, with a record that has them in the spec.
/// The old record ends first, so that no cancellation of it is missed. Its state marks it until the new one is stored.
/// </summary>
internal sealed class RemovalRecordLoop(IKubernetesApi kubernetes, OperationStore store) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("migrate", ResourceType.KafkaOperations) { IsSequential = true };

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type") == UserOperations.Removal.Name
        && KafkaOperation.Read(live) is { Spec.Parameters: null } record
        && (record is { IsWaiting: true, IsCancelRequested: false } || StateOf(record).IsReplaced);

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = await store.PublishAsync(KafkaOperation.Read(item.Live)!, cancellationToken);
        var state = StateOf(record);
        var old = new TrackedOperation(
            store,
            record with
            {
                Status = record.Status.WithState(state with { IsReplaced = true }),
            }
        );
        if (record.IsWaiting)
        {
            const string Message = "another record replaces this one after the upgrade";
            await old.FinishAsync(OperationPhase.Withdrawn, Message, cancellationToken);
        }

        if (!old.Record.IsCancelRequested)
            await CreateSuccessorAsync(old.Record, state, cancellationToken);
        await old.SaveAsync(old.Status with { State = null }, cancellationToken);
        return LoopResult.Done;
    }

    private static FormerState StateOf(KafkaOperation record) =>
        record.Status.ReadState<FormerState>() ?? new FormerState(KeepsPassword: false);

    private async Task CreateSuccessorAsync(KafkaOperation old, FormerState state, CancellationToken cancellationToken)
    {
        var spec = old.Spec;
        var request = new OperationRequest(UserOperations.Removal, old.Resource, old.Parent, spec.Target, spec.Request)
        {
            Description = spec.Description,
            Server = spec.Server,
            Parameters = new PostponedRemoval { KeepsPassword = state.KeepsPassword },
            Hash = spec.Hash,
        };
        var next = RecordPlanning.Open(
            request,
            old.Live,
            new RequestOrigin(spec.Cause, spec.Commit, spec.RequestedBy)
        )!;
        if (await kubernetes.GetAsync(next.Record.Key, cancellationToken) is not null)
            return;

        // The new record inherits the need for an approval. The request is unchanged, so a given approval counts too.
        var status = next.Status with { ApprovedBy = old.Status.ApprovedBy };
        await new TrackedOperation(store, next.Record).SaveAsync(status, cancellationToken);
    }

    private sealed record FormerState(bool KeepsPassword, bool IsReplaced = false);
}
