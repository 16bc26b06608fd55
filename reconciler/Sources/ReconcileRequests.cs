using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Sources;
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
    WatchCaches caches,
    ServerViews views,
    TimeProvider time
)
{
    private readonly StallDetector _stalls = new(time);
    private readonly DriftCheck _drift = new(tracker, passes, views, dependencies, time);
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
            var isCountingDown = handled?.Final == false && passes.LastPlanned is not null;
            return isCountingDown ? Assess(handled!.RequestedAt, handled) : handled;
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

        return passes.CompletedVersion < _requiredPass ? handled : Assess(request, handled);
    }

    private void Start(string request)
    {
        _request = request;
        _requiredPolls = tracker.StartedPolls + 1;
        _requiredPass = null;
        _stalls.Reset();
        _drift.Reset();
        tracker.Trigger.Signal();
        // Only the final result waits for the servers, because one unreachable cluster delays the refresh.
        dependencies.RefreshViews.Signal();
    }

    private HandledRequest Assess(string? request, HandledRequest? previous)
    {
        var completedPass = passes.CompletedVersion;
        if (passes.LastPlanned is not { Revision: var revision } planned)
            return new HandledRequest { RequestedAt = request };

        var observed = new ObservedState(caches.Observe());
        var remaining = new RevisionComparison(planned, observed, tracker.Declared, time.GetUtcNow()).FindRemaining();
        foreach (var (key, server) in _drift.FindUnreachable(revision))
        {
            var message = $"the reconciler cannot read {server}, so the state is unknown; see the reconciler's log";
            remaining.TryAdd(key, RemainingWork.Of(new BlockReason(UnconfirmedStatus.Reason, message)));
        }

        if (remaining.Count > 0)
            _drift.Reset();
        var isStalled = _stalls.IsStalled(revision.Commit.Sha, remaining.Values);
        IReadOnlyList<UnappliedResource> listed =
        [
            .. remaining
                .OrderByDescending(entry => (entry.Value.IsRejected, entry.Value.Class))
                .ThenBy(entry => entry.Key)
                .Take(UnappliedResource.MaxListed)
                .Select(entry => UnappliedResource.Of(entry.Key, entry.Value, isStalled)),
        ];
        // A status compares lists by reference, and is written only if it differs.
        if (previous?.Unapplied is { } earlier && earlier.SequenceEqual(listed))
            listed = earlier;
        return new HandledRequest
        {
            RequestedAt = request,
            PendingChanges = isStalled ? 0 : remaining.Values.Count(work => !work.IsRejected),
            BlockedChanges = remaining.Values.Count(work => isStalled || work.IsRejected),
            Final = remaining.Count == 0 ? _drift.Advance(revision, completedPass) : isStalled,
            Unapplied = listed.Count == 0 ? null : listed,
        };
    }
}
