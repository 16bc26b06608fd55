using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Handles the requests to reconcile one source immediately. A request is handled after a poll that started after the
/// request, and a pass that started after that poll. Only the status records what was handled, so a request survives a
/// restart. Not thread-safe.
/// </summary>
internal sealed class ReconcileRequests(
    RevisionTracker tracker,
    PassLoop passes,
    DependencyMonitor dependencies,
    WatchCaches caches
)
{
    private string? _request;
    private long _requiredPolls;
    private long? _requiredPass;

    /// <summary>Takes the next step without waiting. Call it after each poll and each pass.</summary>
    /// <param name="request">The value of the annotation; null if there is none.</param>
    /// <param name="handled">The request that the status reports; null if there is none.</param>
    /// <returns>The request that the status must report.</returns>
    public HandledRequest? Advance(string? request, HandledRequest? handled)
    {
        if (request is null || request == handled?.RequestedAt)
        {
            _request = null;
            var isCountingDown = handled?.PendingChanges > 0 && passes.LastPlanned is not null;
            return isCountingDown ? CountChanges(handled!.RequestedAt) : handled;
        }

        if (request != _request)
            Start(request);
        if (tracker.CompletedPolls < _requiredPolls)
            return handled;
        if (_requiredPass is null)
        {
            passes.RepeatMissing();
            _requiredPass = tracker.Changed.Version + 1;
            tracker.Changed.Raise();
        }

        return passes.CompletedVersion < _requiredPass ? handled : CountChanges(request);
    }

    private void Start(string request)
    {
        _request = request;
        _requiredPolls = tracker.StartedPolls + 1;
        _requiredPass = null;
        tracker.Trigger.Signal();
        // The request does not wait for the servers, because one unreachable cluster would delay it.
        dependencies.RefreshViews.Signal();
    }

    private HandledRequest CountChanges(string? request)
    {
        if (passes.LastPlanned is not { Revision: var revision, Plan: var plan })
            return new HandledRequest { RequestedAt = request };
        var changes = plan.Changes.Where(change => !change.IsUnmanaged && !change.IsScheduled).ToList();
        var blocked = changes
            .Where(change => change.Blocked is { } block && !OrderingBlocks.Contain(block))
            .Select(change => change.Key)
            .Concat(revision.Resources.Values.Where(IsBlockedByWorker).Select(desired => desired.Key))
            .ToHashSet();
        var mode = new ObserveMode(revision, new ObservedState(caches.Observe()));
        // A change that only waits for its pods has no effects left, so only its status shows that it is not complete.
        var running = revision
            .Resources.Values.Where(desired => IsInProgress(desired.Manifest.Key, mode, blocked))
            .Select(desired => desired.Key)
            .Union(changes.Where(change => change.Blocked is null).Select(change => change.Key))
            .Except(blocked)
            .ToList();
        var waiting = changes.Select(change => change.Key).Except(blocked).Except(running).Count();

        // If only blocked changes are left, the changes that are ordered after them cannot complete either.
        var isStuck = running.Count == 0 && blocked.Count > 0;
        return new HandledRequest
        {
            RequestedAt = request,
            PendingChanges = isStuck ? 0 : running.Count + waiting,
            BlockedChanges = blocked.Count + (isStuck ? waiting : 0),
        };
    }

    /// <summary>A worker finds that an adoption loses data before the reconciler has observed the object.</summary>
    private bool IsBlockedByWorker(DesiredResource desired) =>
        caches.Of(desired.Manifest.Key.Type).Snapshot.GetValueOrDefault(desired.Manifest.Key) is { } live
        && live.FindTrueCondition("Stalled")?.Reason == DataLossGuard.DataLossNotAcknowledged
        && !PolicyChecks.IsNewManifest(desired, live)
        && live.IsStatusCurrent
        && live.Status.Commit == live.Annotation(MetadataKeys.Commit);

    /// <summary>
    /// Returns whether the status reports work in progress, or is from the mode Observe although a switch to Manage is
    /// not blocked. Such a resource has no planned change until its server has been read again.
    /// </summary>
    private bool IsInProgress(ObjectKey key, ObserveMode mode, HashSet<ResourceKey> blocked) =>
        caches.Of(key.Type).Snapshot.GetValueOrDefault(key) is { } live
        && (
            OutstandingWork.IsInProgress(live)
            || (mode.HasOutdatedStatus(live) && !blocked.Contains(ObserveMode.FindObservedServer(live)!))
        );
}
