using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Operations;

/// <summary>
/// Takes one step of an operation within a change, once its record is stored, approved and not canceled. The planner decides
/// that an operation is due, and the <see cref="ChangeRunner"/> repeats the step. Thread-safe. See decision 0079.
/// </summary>
internal sealed class OperationRunner(
    IKubernetesApi kubernetes,
    OperationRecorder recorder,
    OperationStore store,
    WatchCaches caches,
    DeletionGate gate,
    IEnumerable<IRecordMigration> migrations
)
{
    public const string RecordUnavailable = nameof(RecordUnavailable);

    /// <summary>After this time, a change frees its slot in the worker, and the reconciler requests it again.</summary>
    private const int MaxWaitMinutes = 30;

    /// <summary>The unfinished records that this worker has advanced. Any other may come from a restore.</summary>
    private readonly ConcurrentDictionary<ObjectKey, bool> _followed = new();

    /// <summary>Takes a step of an operation, unless it has a result or the gate denies its start.</summary>
    /// <param name="step">Continues from the record. Its result is ignored if it finishes the operation.</param>
    /// <returns>Either the result of the step, or the finished record.</returns>
    public async Task<(StepResult? Step, KafkaOperation? Finished)> AdvanceAsync(
        ChangeRun run,
        OperationRequest request,
        Func<TrackedOperation, Task<StepResult>> step,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var (operation, wait) = await OpenAsync(run, request, cancellationToken);
            if (wait is not null)
                return (wait, null);

            if (request.Type.MustArrive)
                _followed[operation.Record.Key] = true;
            await operation.ReviewAsync(run.Request.Approval, cancellationToken);
            var result = operation.Record.IsFinished
                ? null
                : await TakeStepAsync(run, operation, step, cancellationToken);
            if (!operation.Record.IsFinished)
                return (result, null);

            _followed.TryRemove(operation.Record.Key, out _);
            ListResult(run, operation.Record);
            return (null, operation.Record);
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // A person or another worker has written the record, so the next step decides from the new one.
            return (new StepResult.Replan(), null);
        }
    }

    /// <summary>A change that is delivered again lists its operation again, because its outcome was not published.</summary>
    public static void ListResult(ChangeRun run, KafkaOperation record)
    {
        if (record.Status.Phase != OperationPhase.Succeeded || record.Status.Change != run.Request.ChangeId)
            return;

        var lines = (record.Status.Details ?? []).Prepend(record.Spec.Description);
        run.CompletedSteps.AddRange(lines.Except(run.CompletedSteps).ToList());
    }

    /// <summary>Returns a wait that may outlast the timeout for a dependency.</summary>
    public StepResult.Requeue Wait(ChangeRun run, string reason, string message) =>
        new(reason, message)
        {
            Progress = $"{Math.Min((int)(store.Now - run.StartedAt).TotalMinutes, MaxWaitMinutes)}",
            IsQueued = true,
        };

    /// <summary>Passes the gate for an irreversible update, and marks the operation as running.</summary>
    public async Task StartAsync(TrackedOperation operation, object? state, CancellationToken cancellationToken)
    {
        await gate.RequireConfirmationAsync(cancellationToken);
        await operation.MarkRunningAsync(state, cancellationToken);
    }

    /// <summary>Returns the other running operations of the same type on the same target.</summary>
    public async Task<List<TrackedOperation>> FindRunningAsync(
        KafkaOperation record,
        CancellationToken cancellationToken
    )
    {
        var list = await kubernetes.ListAsync(
            ResourceType.KafkaOperations,
            record.Key.Namespace,
            null,
            cancellationToken
        );
        return
        [
            .. from other in list.Items.Select(KafkaOperation.Read).OfType<KafkaOperation>()
            where other.IsRunning && other.Key != record.Key && other.Spec.Type == record.Spec.Type
            where other.Spec.Server == record.Spec.Server && other.Spec.Target == record.Spec.Target
            select new TrackedOperation(store, other),
        ];
    }

    private async Task<StepResult> TakeStepAsync(
        ChangeRun run,
        TrackedOperation operation,
        Func<TrackedOperation, Task<StepResult>> step,
        CancellationToken cancellationToken
    )
    {
        // The gate of the write adds the other facts. It ignores a suspension from Git, which must hold an operation.
        var obstacle = operation.Record.IsWaiting && run.Resource.Live is { } live ? Suspension.FindOwn(live) : null;
        if (obstacle is null && operation.Record is { IsWaiting: true, MissingApproval: { } missing })
            return new StepResult.Requeue(NeededApproval.Code, missing);

        try
        {
            var result = obstacle is null ? await step(operation) : Wait(run, Suspension.BlockCode, obstacle.Message);
            if (result is StepResult.Requeue wait && operation.Record is { IsFinished: false, MissingApproval: null })
            {
                var reason = wait.Deadline is null ? wait.Reason : "Progressing";
                await operation.ReportAsync(reason, wait.Message, cancellationToken);
            }

            return result;
        }
        catch (UnconfirmedUpdateException denial) when (!operation.Record.IsFinished)
        {
            await operation.ReportAsync(FailedAttempt.UpdateUnconfirmed, denial.Message, cancellationToken);
            throw;
        }
    }

    private async Task<Awaited<TrackedOperation>> OpenAsync(
        ChangeRun run,
        OperationRequest request,
        CancellationToken cancellationToken
    )
    {
        // After a rename, the old change waits until its resource is deleted. Both would replace each other's record.
        if (
            request.Type.MustArrive
            && run.Resource.Live is { } live
            && Declarations.ReadServerObject(live)?.IsYielding() == true
        )
            return Wait(run, "Progressing", $"another resource takes over request {request.Id}");

        var doubt =
            request.Type.MustArrive && !IsFollowed(request)
                ? await FindDoubtAsync(run, request, cancellationToken)
                : null;
        request = request with { ApprovalReason = doubt ?? request.ApprovalReason };
        var origin = OriginOf(run, request);
        try
        {
            if (await recorder.OpenAsync(request, origin, run.Request.ChangeId, cancellationToken) is not { } operation)
            {
                var key = request.FindRecordObject(recorder.Cached)?.Key ?? request.RecordKey();
                return new StepResult.Requeue(RecordUnavailable, $"{key} is not a valid record; restore or delete it");
            }

            if (doubt is not null && MayRepeat(operation.Record))
                await operation.RequireApprovalAsync(doubt, cancellationToken);
            return new Awaited<TrackedOperation>(operation);
        }
        catch (KubernetesApiException failure) when (failure.IsTypeUnavailable && failure.IsRejection)
        {
            return new StepResult.Requeue(
                RecordUnavailable,
                $"the worker cannot store {request.RecordKey()}: {failure.Message}; check the roles and the quota for "
                    + "that kind"
            );
        }
    }

    /// <summary>The change that applies an annotation of kubectl may have another cause.</summary>
    private static RequestOrigin OriginOf(ChangeRun run, OperationRequest request) =>
        request is not { Path: null, AutomaticReason: null } && run.Resource.Live is { } live
            ? RequestOrigin.Of(request, live, ObservedState.Unknown)
            : RequestOrigin.Of(run.Request.Cause);

    /// <summary>A rename replaces the record of a request, but does not make this worker doubt that request.</summary>
    private bool IsFollowed(OperationRequest request) =>
        request.FindRecord(recorder.Cached) is { IsWaiting: true } record
        && record.Spec.Hash == request.Hash
        && _followed.ContainsKey(record.Key);

    /// <summary>Returns whether an unfinished record would repeat its write if it came from a restore.</summary>
    private bool MayRepeat(KafkaOperation stored) =>
        !_followed.ContainsKey(stored.Key)
        && !stored.NeedsApproval
        && (
            stored.IsWaiting
            || (stored is { IsRunning: true, IsCancelRequested: false } && OperationType.Of(stored)!.RepeatsWrite)
        );

    /// <summary>Returns why a request may have run although its record does not say so, or null.</summary>
    private async Task<string?> FindDoubtAsync(
        ChangeRun run,
        OperationRequest request,
        CancellationToken cancellationToken
    )
    {
        // After a restore, another tool applies its manifest again, which looks the same as a new edit.
        if (run.Desired.IsUnmanaged)
            return "its resource is not managed by Git, so it may have run before a restore or a rebuild";

        if (!run.Request.HasNewRequest)
            return "the reconciler has not seen it arrive, so it may have run before a restore or a rebuild";

        await caches.WaitForSyncAsync(cancellationToken);
        var key = request.RecordKey();
        var isElsewhere = caches.Find(key.Type)?.Snapshot.Keys.Any(other => other.Name == key.Name && other != key);
        return isElsewhere == true
            ? "it has a record in another namespace"
            : migrations.Select(migration => migration.FindDoubt(request)).OfType<string>().FirstOrDefault();
    }
}
