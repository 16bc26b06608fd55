using System.Collections.Immutable;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>
/// Keeps the records of a cluster in step with its live state, and ends its requests. Every write is conditional, and
/// throws a conflict if a person or another worker has written first. Thread-safe. See decision 0079.
/// </summary>
internal sealed class ClusterOperations(OperationStore store, ClusterRequestWriter requests, ResourceRecords records)
{
    /// <inheritdoc cref="ResourceRecords.AreAvailable"/>
    public bool CanBeRecorded => records.AreAvailable;

    /// <summary>Returns whether <see cref="UpdateAsync"/> would write.</summary>
    public static bool NeedUpdate(KubeObject live, ObservedState observed) =>
        ClusterRequest.All.Any(request =>
            request.FindUnfinished(live, observed) is { } record
                ? request.FindEnd(record, live) is not null
                : HasLeftovers(request, live, observed)
        )
        || ResourceOperations.PlanUpdates(live, observed, mayOpenStarted: false).Count > 0;

    /// <param name="observed">Has the records from before the cluster was read, so that no ended request seems new.</param>
    /// <param name="mayOpenStarted">See <see cref="ResourceOperations.PlanUpdates"/>.</param>
    /// <returns>Whether something was written, so that the cluster must be observed again.</returns>
    public async Task<bool> UpdateAsync(
        KubeObject live,
        ObservedState observed,
        bool mayOpenStarted,
        CancellationToken cancellationToken
    )
    {
        foreach (var request in ClusterRequest.All)
        {
            var record = request.FindUnfinished(live, observed);
            if (record is not null && request.FindEnd(record, live) is { } state)
            {
                await EndAsync(new TrackedOperation(store, record), live, request, state, cancellationToken);
                return true;
            }

            if (record is null && HasLeftovers(request, live, observed))
            {
                var names = request.FindLeftovers(live, ended: null);
                await requests.RemoveAsync(live, names, isCompleted: false, cancellationToken);
                return true;
            }
        }

        var updates = ResourceOperations.PlanUpdates(live, observed, mayOpenStarted);
        foreach (var update in updates)
            await new TrackedOperation(store, update.Record).ApplyAsync(update, cancellationToken);
        return updates.Count > 0;
    }

    /// <summary>Returns the operation whose effect a step has found, or null if it has no record.</summary>
    public RequestOperation? Find(ClusterRun run, ClusterSnapshot snapshot, ClusterRequest request) =>
        snapshot.Observed.Find(run.Resource.Key) is { } live
        && request.FindUnfinished(live, snapshot.Observed) is { } record
        && (run.RecordFailure is null || (record.IsRunning && request.FindEnd(record, live) is null))
            ? new RequestOperation(this, new TrackedOperation(store, record), live, request)
            : null;

    /// <summary>Ends an automatic request that is no longer needed. After a conflict, the caller decides again.</summary>
    public async Task TryWithdrawAsync(
        KubeObject live,
        ObservedState observed,
        ClusterRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (request.FindUnfinished(live, observed) is { } record)
            {
                var operation = new RequestOperation(this, new TrackedOperation(store, record), live, request);
                if (operation.State is { Result: null } state && request.IsPending(live, state))
                    await operation.WithdrawAsync(cancellationToken);
            }
            else if (!CanBeRecorded)
            {
                ImmutableArray<string> names = [request.Annotation, request.ReasonAnnotation];
                await requests.RemoveAsync(live, names, isCompleted: false, cancellationToken);
            }
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            // The record or the cluster is newer than the cache.
        }
    }

    /// <summary>Stores the result in the state, removes the annotations, and only then finishes the record.</summary>
    public async Task EndAsync(
        TrackedOperation operation,
        KubeObject live,
        ClusterRequest request,
        RequestState state,
        CancellationToken cancellationToken
    )
    {
        var result = state.Result!;
        if (request.FindLeftovers(live, state) is { IsEmpty: false } names)
        {
            if (RequestState.Of(operation.Record).Result is null)
            {
                state = state with { Occurrence = request.OccurrenceIn(live) };
                await operation.SaveAsync(operation.Status.WithState(state), cancellationToken);
            }

            var isCompleted = result.Phase == OperationPhase.Succeeded;
            await requests.RemoveAsync(live, names, isCompleted, cancellationToken);
        }

        await operation.FinishAsync(result, state, cancellationToken);
    }

    /// <summary>A replacement that has begun is no leftover, even without its request.</summary>
    private static bool HasLeftovers(ClusterRequest request, KubeObject live, ObservedState observed) =>
        !request.FindLeftovers(live, ended: null).IsEmpty && !request.FindDue(live, observed).Any();
}
