using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>
/// Keeps the records of a cluster in step with its live state. Every write is conditional, and throws a conflict if a
/// person or another worker has written first. Thread-safe. See decision 0079.
/// </summary>
internal sealed class ClusterOperations(IKubernetesApi kubernetes, OperationStore store, ResourceRecords records)
{
    /// <inheritdoc cref="ResourceRecords.AreAvailable"/>
    public bool CanBeRecorded => records.AreAvailable;

    /// <summary>Returns whether <see cref="UpdateAsync"/> would write.</summary>
    public static bool NeedUpdate(KubeObject live, ObservedState observed) =>
        FindLeftover(live, observed) is not null || ResourceOperations.PlanUpdates(live, observed).Count > 0;

    /// <param name="observed">Has the records from before the cluster was read, so that no ended request seems new.</param>
    /// <returns>Whether something was written, so that the cluster must be observed again.</returns>
    public async Task<bool> UpdateAsync(KubeObject live, ObservedState observed, CancellationToken cancellationToken)
    {
        if (FindLeftover(live, observed) is { } request)
        {
            await AnnotateAsync(live, request, value: null, cancellationToken);
            return true;
        }

        var updates = ResourceOperations.PlanUpdates(live, observed);
        foreach (var update in updates)
            await new TrackedOperation(store, update.Record).ApplyAsync(update, cancellationToken);
        return updates.Count > 0;
    }

    /// <summary>Creates the record of an automatic action.</summary>
    /// <param name="observed">Has the current records.</param>
    public Task RequestAsync(
        Advice advice,
        AutomaticAction action,
        KubeObject live,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var record = advice.Request.Open(advice.Value, action, live, observed);
        return new TrackedOperation(store, record).SaveAsync(record.Status, cancellationToken);
    }

    /// <summary>Returns the operations of a type that a step may advance, oldest first.</summary>
    public IEnumerable<RequestOperation> Find(ClusterRun run, ClusterRequest type) =>
        from request in type.PendingIn(run.Live, run.Observed)
        where request.Record is { } record && (run.RecordFailure is null || record.IsRunning)
        select Track(request, run.Live!);

    /// <param name="request">It must have a record.</param>
    public RequestOperation Track(PendingRequest request, KubeObject live) =>
        new(this, new TrackedOperation(store, request.Record!), live, request);

    public Task<KubeObject?> ReadAsync(KubeObject live, CancellationToken cancellationToken) =>
        kubernetes.GetAsync(live.Key, cancellationToken);

    /// <param name="value">Null to remove the annotation.</param>
    public Task<KubeObject> AnnotateAsync(
        KubeObject live,
        ClusterRequest request,
        string? value,
        CancellationToken cancellationToken
    )
    {
        var metadata = new JsonObject
        {
            ["resourceVersion"] = live.ResourceVersion,
            ["annotations"] = new JsonObject { [request.Annotation] = value },
        };
        return kubernetes.ApplyAsync(
            live.ToApplyPatch("metadata", metadata),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );
    }

    private static ClusterRequest? FindLeftover(KubeObject live, ObservedState observed) =>
        ClusterRequest.All.FirstOrDefault(request => request.HasLeftover(live, observed));
}
