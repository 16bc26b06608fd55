using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Worker.Operations;

/// <summary>
/// Maintains the records that no change advances: it applies approvals and cancellations, ends the withdrawn ones,
/// publishes what a crash has left unpublished, and expires the finished ones. It writes to no server.
/// </summary>
internal sealed class OperationLoop(IKubernetesApi kubernetes, OperationStore store, WorkTracker work) : ControlLoop
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Retention = TimeSpan.FromDays(30);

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
            return await ExpireAsync(record, item.Observed, cancellationToken);

        // A later release may have added the type.
        if (OperationType.Of(record) is null)
            return LoopResult.After(CheckInterval);
        var operation = new TrackedOperation(store, record);
        await operation.ReviewAsync(granted: null, cancellationToken);
        if (!operation.Record.IsFinished)
            await CompareAsync(operation, item.Observed, cancellationToken);
        return LoopResult.After(CheckInterval);
    }

    /// <summary>Brings an unfinished record up to date with its resource.</summary>
    private async Task CompareAsync(
        TrackedOperation operation,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        var record = operation.Record;
        var key = ResourceKinds.ObjectOf(record.Resource);
        var live = cached.Find(key);
        if (Review(live) is not null)
        {
            // The resource is read after the record, whose write fails if a step has advanced it since.
            if (Review(await kubernetes.GetAsync(key, cancellationToken)) is { } update)
                await operation.ApplyAsync(update, cancellationToken);
        }
        else if (live is not null && IsUnattended(record))
        {
            // The record would otherwise keep the reason of an earlier wait.
            await operation.ReportProgressAsync(live, cancellationToken);
        }

        RecordUpdate? Review(KubeObject? resource) =>
            !IsLeftToCluster(record, resource)
            && RecordPlanning.Review(record, resource, cached) is { } update
            && update.IsDueAt(store.Now)
                ? update
                : null;
    }

    /// <summary>A step reports the progress of its own operation.</summary>
    private bool IsUnattended(KafkaOperation record) =>
        !OperationType.Of(record)!.OutlivesResource
        && (record.ResourceUid is not null || (record.IsWaiting && !work.IsRunning(record.Resource)));

    /// <summary>The loops of a cluster update its own records, because only they read its objects and Secrets.</summary>
    private static bool IsLeftToCluster(KafkaOperation record, KubeObject? live) =>
        record.Resource == record.Parent
        && live is not null
        && live.Uid == record.ResourceUid
        && OperationType.Of(record) is not ApprovalOperation;

    private async Task<LoopResult> ExpireAsync(
        KafkaOperation record,
        ObservedState cached,
        CancellationToken cancellationToken
    )
    {
        if (OperationType.Of(record) is { KeepsState: true })
            return LoopResult.Done;

        var remaining = record.Status.UpdatedAt + Retention - store.Now;
        if (remaining > TimeSpan.Zero)
            return LoopResult.After(remaining);

        if (!record.Spec.Remembered)
        {
            // Without its record, a request that is still there would run again.
            if (
                cached.Find(record.Resource) is { } resource
                && OperationType.Of(record)?.FindRequests(resource, cached) is { } requests
                && requests.Any(request => request.Identifies(record) && request.IsConcludedBy(record))
            )
                return LoopResult.After(Retention);

            // A deletion has no precondition on the version, and the cache may not show a recent write.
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
