using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Groups;

/// <summary>
/// Finds the result of a running reset whose request or resource was removed, so that no change advances it. It only
/// reads from Kafka.
/// </summary>
internal sealed class AbandonedResetLoop(IKubernetesApi kubernetes, OperationStore store, OffsetResetter resetter)
    : ControlLoop
{
    private static readonly LoopResult CheckAgain = LoopResult.After(TimeSpan.FromSeconds(10));

    public override LoopSettings Settings { get; } = new("find the result of", ResourceType.KafkaOperations);

    public override bool Selects(KubeObject live, ObservedState observed) =>
        live.At("spec")?.Text("type") == GroupResets.Type && KafkaOperation.Read(live) is { IsRunning: true };

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;
        var key = ResourceKinds.ObjectOf(record.Resource);
        if (
            store.Now - record.Status.UpdatedAt < OperationResult.SettleDelay
            || IsRequestedBy(item.Observed.Find(key))
            || IsRequestedBy(await kubernetes.GetAsync(key, cancellationToken))
        )
            return CheckAgain;

        var operation = new TrackedOperation(store, record);
        if (await kubernetes.GetAsync(ResourceKinds.ObjectOf(record.Parent), cancellationToken) is null)
            await operation.FinishAsync(OperationPhase.Unconfirmed, $"{record.Parent} was deleted", cancellationToken);
        else
            await resetter.ResumeAsync(operation, record.Parent, cancellationToken);
        return CheckAgain;

        bool IsRequestedBy(KubeObject? live) =>
            live is not null
            && GroupResets.Instance.FindRequests(live, item.Observed).Any(request => request.Identifies(record));
    }
}
