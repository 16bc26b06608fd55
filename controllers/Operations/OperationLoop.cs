using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Operations;

/// <summary>
/// Maintains the records that no change advances: it ends the withdrawn ones, publishes what a crash has left
/// unpublished, and expires the finished ones. Only an operation that outlives its resource writes to a server.
/// </summary>
internal sealed class OperationLoop(
    IEnumerable<IBackgroundStep> steps,
    IKubernetesApi kubernetes,
    OperationStore store,
    ResourceRecords records,
    WorkTracker work
) : ControlLoop
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);

    /// <summary>After this time, no write of an interrupted operation is still on its way to a server.</summary>
    private static readonly TimeSpan SettleDelay = TimeSpan.FromMinutes(2);

    public override LoopSettings Settings { get; } = new("update", ResourceType.KafkaOperations);

    public override ResourceKey? OwnerOf(KubeObject live) => KafkaOperation.Read(live)?.Resource;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var record = KafkaOperation.Read(item.Live)!;

        // The change that has just written the record is probably about to write it again.
        if (store.Now - record.Status.UpdatedAt < CheckInterval)
            return LoopResult.After(CheckInterval);

        record = await store.PublishAsync(record, cancellationToken);
        if (record.IsFinished)
            return await ExpireAsync(record, cancellationToken);

        // A later release may have added the type.
        if (OperationType.Of(record) is not { } type)
            return LoopResult.After(CheckInterval);

        var operation = new TrackedOperation(store, record);
        if (record.ResourceUid is null)
            await CheckRequestAsync(type, operation, item.Observed, cancellationToken);
        else
            await CheckResourceAsync(type, operation, item.Observed, cancellationToken);
        return LoopResult.After(CheckInterval);
    }

    private async Task CheckRequestAsync(
        OperationType type,
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        await operation.ReviewAsync(granted: null, cancellationToken);
        var record = operation.Record;
        if (record.IsFinished)
            return;

        var step = steps.FirstOrDefault(candidate => candidate.Type == type);
        if (type.OutlivesResource)
        {
            await step!.ContinueAsync(operation, cached, cancellationToken);
            return;
        }

        var key = ResourceKinds.ObjectOf(record.Resource);
        if (cached.Find(key) is { } resource && IsRequestedBy(resource))
        {
            // No change advances the operation, so its record would keep the reason of an earlier wait.
            if (record is { IsWaiting: true, MissingApproval: null } && !work.IsRunning(record.Resource))
                await operation.ReportProgressAsync(resource, cancellationToken);
            return;
        }

        if (IsRequestedBy(await kubernetes.GetAsync(key, cancellationToken)))
            return;

        if (record.IsWaiting)
            await operation.FinishAsync(OperationPhase.Withdrawn, $"{key} no longer requests it", cancellationToken);
        else if (store.Now - record.Status.UpdatedAt >= SettleDelay)
            await SettleAsync(operation, step, cached, cancellationToken);

        bool IsRequestedBy(KubeObject? live) => live is { IsTerminating: false } && type.IsRequested(record, live);
    }

    /// <summary>Finds the result of a running operation that is no longer requested.</summary>
    private async Task SettleAsync(
        TrackedOperation operation,
        IBackgroundStep? step,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var server = operation.Record.Parent;
        if (await kubernetes.GetAsync(ResourceKinds.ObjectOf(server), cancellationToken) is null)
            await operation.FinishAsync(OperationPhase.Unconfirmed, $"{server} was deleted", cancellationToken);
        else if (step is null)
            await operation.FinishAsync(
                OperationPhase.Unconfirmed,
                "its request was removed after its start",
                cancellationToken
            );
        else
            await step.ContinueAsync(operation, cached, cancellationToken);
    }

    /// <summary>
    /// Updates the record of a <see cref="DueOperation"/>. The loops of a cluster update its own records, because only
    /// they read its objects and Secrets.
    /// </summary>
    private async Task CheckResourceAsync(
        OperationType type,
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var record = operation.Record;
        var key = ResourceKinds.ObjectOf(record.Resource);
        if ((Own(cached.Find(key)) ?? Own(await kubernetes.GetAsync(key, cancellationToken))) is not { } live)
        {
            var result = type.ConcludeWithoutResource(record);
            await operation.FinishAsync(result.Phase, result.Message, cancellationToken);
            return;
        }

        // A canceled request must lose its annotation before its record has a result.
        if (!record.IsCancelRequested)
            await operation.ReviewAsync(granted: null, cancellationToken);
        if (record.Resource != record.Parent || type is ApprovalOperation)
            await records.UpdateAsync(type, live, cached, cancellationToken);

        KubeObject? Own(KubeObject? found) => found?.Uid == record.ResourceUid ? found : null;
    }

    private async Task<LoopResult> ExpireAsync(KafkaOperation record, CancellationToken cancellationToken)
    {
        if (OperationType.Of(record) is { KeepsState: true })
            return LoopResult.Done;

        var remaining = record.Status.UpdatedAt + Retention - store.Now;
        if (remaining > TimeSpan.Zero)
            return LoopResult.After(remaining);

        if (!record.Spec.Remembered)
        {
            // A deletion has no precondition on the version, and the cache may not show a new attempt yet.
            var live = await kubernetes.GetAsync(record.Key, cancellationToken);
            if (live is not null && live.ResourceVersion == record.Live!.ResourceVersion)
                await kubernetes.DeleteAsync(live.Key, live.Uid, cancellationToken);
        }
        else if (record.Status is not { State: null, Details: null })
        {
            var status = record.Status with { State = null, Details = null };
            await store.WriteAsync(record with { Status = status }, cancellationToken);
        }

        return LoopResult.Done;
    }
}
