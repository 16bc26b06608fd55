using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Gives each cause one change in the audit log. The planner derives the id and the cause of a change from the active
/// commit and the live resource, so both differ for a retry. This class publishes the retry as another attempt of the
/// first change. <see cref="RequestLog"/> decides when, from the ids of the planner. The state is only in memory: after
/// a restart, remaining work becomes a new change of the same commit. Not thread-safe.
/// </summary>
internal sealed class OpenChanges(TimeProvider time, PlanPolicy policy)
{
    /// <summary>
    /// The time for which a change is kept after it has left the plan. A request discards the view that shows its
    /// drift, so the change is missing from the plan until its worker reports a failure.
    /// </summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(1);

    /// <summary>The time within which every broker is expected to know what a worker has written.</summary>
    private static readonly TimeSpan PropagationTime = TimeSpan.FromSeconds(5);

    private readonly Dictionary<ResourceKey, OpenChange> _changes = [];
    private readonly List<Change> _withdrawals = [];
    private readonly CommitOrigins _origins = new();
    private readonly RequestArrivals _arrivals = new();
    private ObservedState _observed = ObservedState.Unknown;

    /// <summary>The resources for which a worker may have a reverted request of an earlier process.</summary>
    private HashSet<ResourceKey>? _inherited;

    /// <summary>
    /// The changes that stop a worker whose manifest Git has reverted before it was applied. The plan does not have
    /// them, because the live resource matches Git.
    /// </summary>
    public IReadOnlyList<Change> Withdrawals => _withdrawals;

    /// <summary>Updates the changes from the plan of a pass. Call it before the other methods.</summary>
    public void Update(Plan plan, Revision revision, ObservedState observed)
    {
        _observed = observed;
        _origins.Update(revision, observed);
        _arrivals.Update(revision, observed);
        _withdrawals.Clear();
        if (_changes.Count == 0)
            return;

        var now = time.GetTimestamp();
        var planned = plan.Changes.Select(change => change.Key).ToHashSet();
        foreach (var (key, open) in _changes)
        {
            if (planned.Contains(key))
                continue;
            var isReverted = !open.IsUnmanaged && revision.Resources.GetValueOrDefault(key)?.Hash != open.DesiredHash;
            if (isReverted && FindWithdrawal(open, revision.Resources.GetValueOrDefault(key), revision) is { } stop)
            {
                // The entry stays until the withdrawal is published, which replaces it.
                _withdrawals.Add(stop);
                continue;
            }

            if (open.EndedAt is null && !ReportsRemainingWork(FindLive(key)))
            {
                open.EndedAt = now;
                open.ActiveAt = now;
            }

            if (isReverted || (open.EndedAt is { } endedAt && time.GetElapsedTime(endedAt, now) > Retention))
                _changes.Remove(key);
        }

        foreach (var change in plan.Changes.Where(change => change.IsInProgress))
        {
            if (FindContinued(change) is not { } open)
                continue;
            open.EndedAt = null;
            open.ActiveAt = now;
        }

        foreach (var block in plan.ResolvedBlocks)
        {
            if (_changes.TryGetValue(block.Key, out var open))
                open.IsBlockResolved = true;
        }
    }

    /// <summary>
    /// Adds the withdrawals of the updates that Git reverted before this process started. Call it after
    /// <see cref="Update"/> if there is no leader election, because a worker then cannot notice the restart.
    /// </summary>
    public void WithdrawInherited(Plan plan, Revision revision)
    {
        _inherited ??= [.. revision.Resources.Keys];
        _inherited.ExceptWith(plan.Changes.Select(change => change.Key));
        foreach (var key in _inherited.Order().ToList())
        {
            if (
                !_changes.ContainsKey(key)
                && FindLive(key) is { } live
                && ReportedProgress.Of(live).State == ProgressState.Applying
                && revision.Resources.GetValueOrDefault(key) is { } desired
                && CommitOrigins.MayBeReverted(desired, live, revision)
                && Planner.PlanConfirmation(desired, revision.Commit, _observed, policy) is { } withdrawal
            )
                _withdrawals.Add(withdrawal);
            else
                _inherited.Remove(key);
        }
    }

    /// <summary>
    /// Returns whether a one-time request, such as an offset reset, is in progress although this process has not
    /// requested it. The restart may have lost its event, and the clients are stopped while it waits.
    /// </summary>
    public bool IsInheritedRequest(Change change) =>
        change is { IsInProgress: true, Failure: null }
        && !_changes.ContainsKey(change.Key)
        && ManifestRequests.PendingIn(change, _observed).Any();

    /// <summary>
    /// Returns whether a change is due only because an unrelated commit gave it another id, although its block is
    /// reported or a worker may still have its request.
    /// </summary>
    public bool IsRedundant(Change change)
    {
        if (FindContinued(change) is not { } open || !open.PrecedesCommitOf(change) || open.Blocked != change.Blocked)
            return false;
        if (change.Blocked is not null)
            return !change.IsBlockUnreported && !open.IsBlockResolved && open.HasDeltasOf(change);
        var hasFailed = FindLive(change.Key) is { } live && OpenChange.FailureOf(live) is not null;
        return !hasFailed
            && change is { Failure: null, IsInProgress: false }
            && WritesResource(change)
            && time.GetElapsedTime(open.PublishedAt) < RequestLog.WorkerDeadline;
    }

    /// <summary>
    /// Returns whether a worker is busy with a manifest that Git has reverted before it was applied, for example
    /// because the webhook denies it. Only a new request stops that worker.
    /// </summary>
    public bool RevertsLastRequest(Change change) =>
        change is { IsInProgress: true, IsUnmanaged: false, Blocked: null, Desired: { } desired }
        && _changes.GetValueOrDefault(change.Key) is { Blocked: null, IsUnmanaged: false, DesiredHash: { } requested }
        && requested != desired.Hash;

    /// <summary>
    /// Returns whether an autoscaler has set another number since the last request. The status reports work in
    /// progress, but that work is for the earlier number. After a restart, that number is unknown. A number whose block
    /// has ended was never requested.
    /// </summary>
    public bool IsScaledAgain(Change change) =>
        change is { IsInProgress: true, Desired: { } desired }
        && (
            _changes.TryGetValue(change.Key, out var open)
                ? open.ExternalReplicas != desired.ExternalReplicas
                    || (desired.IsScaledExternally && open.Blocked is not null && change.Blocked is null)
                : change.Cause is Cause.FromKubectl { IsScaling: true }
        );

    /// <summary>
    /// Returns whether drift in a server was observed so soon after a change of the same resource that the responding
    /// broker may not have known that change yet. Only a later view can confirm the drift.
    /// </summary>
    public bool IsUnconfirmedDrift(Change change) =>
        change
            is {
                Cause: Cause.FromDrift { Managers.IsEmpty: true },
                Effects.IsEmpty: false,
                IsInProgress: false,
                Failure: null
            }
        && _changes.GetValueOrDefault(change.Key) is { Blocked: null } last
        && time.GetElapsedTime(last.ActiveAt) < PropagationTime
        && !OpenChange.WritesObjects(change);

    /// <summary>
    /// Returns whether the webhook will deny the new manifest of a cluster whose last change is still running. Its
    /// request would supersede that change, and nothing would complete the restarts or the moves.
    /// </summary>
    public bool WouldAbandonChange(Change change, AdmissionPreview admission)
    {
        if (
            change.Blocked is not null
            || ResourceKinds.Get(change.Key.Kind) is not { Category: KindCategory.Workload, Parent: null }
            || !AdmissionPreview.IsUpdateFromGit(change)
            || FindLive(change.Key) is not { } live
        )
            return false;
        var isQueued =
            _changes.GetValueOrDefault(change.Key) is { Blocked: null, DesiredHash: { } requested } open
            && requested != change.Desired!.Hash
            && requested != live.Annotation(MetadataKeys.DesiredHash)
            && !open.Violations.Any(IsDenial)
            && time.GetElapsedTime(open.PublishedAt) < RequestLog.WorkerDeadline;
        return (isQueued || ReportedProgress.Of(live).State == ProgressState.Applying)
            && admission.Of(change).Any(IsDenial);

        static bool IsDenial(Violation violation) => violation.Severity == Severity.Deny;
    }

    /// <summary>Returns the change as it must be published.</summary>
    public ChangeAttempt ToAttempt(Change change, AdmissionPreview admission)
    {
        var open = FindContinued(change);
        // Once the resource is written, the rules have no earlier version to compare it with.
        var violations = AdmissionPreview.IsUpdateFromGit(change) ? admission.Of(change) : open?.Violations ?? [];
        var attempt = new ChangeAttempt(change, change)
        {
            Violations = violations,
            Restarts = Math.Max(open?.Restarts ?? 0, change.Effects.Sum(effect => effect.CountRestarts())),
            IsHeadUnknown = _observed.Head != HeadState.Current,
            HasNewRequest = _arrivals.HasNewRequest(change),
        };
        if (open is null)
            return attempt with { Change = WithOrigin(change) };

        var hasNewDrift = open.Cause is Cause.FromDrift && change.Cause is Cause.FromDrift && !open.HasDeltasOf(change);
        var continued = change with
        {
            Id = open.Id,
            Operation = open.Operation,
            Cause = open.Cause,
            // The worker selects its queries by the deltas, so those of the plan must not be lost.
            Deltas = hasNewDrift ? change.Deltas : [.. change.Deltas.UnionBy(open.Deltas, delta => delta.Path)],
        };
        return attempt with { Change = continued, EarlierRequests = open.Requests, IsDriftReported = !hasNewDrift };
    }

    /// <summary>Returns the commit that has restored the manifest of a waiting deletion, or null if none has.</summary>
    public Commit? FindRestoringCommit(ResourceKey key, Revision revision) =>
        FindLive(key) is { } live
        && Removals.Of(live) is not null
        && revision.Resources.TryGetValue(key, out var desired)
            ? _origins.FindLastChange(desired)
            : null;

    public void RecordPublished(IEnumerable<ChangeAttempt> attempts)
    {
        var now = time.GetTimestamp();
        foreach (var attempt in attempts)
            _changes[attempt.Change.Key] = new OpenChange(attempt, FindLive(attempt.Change.Key), now);
    }

    private Change? FindWithdrawal(OpenChange open, DesiredResource? desired, Revision revision) =>
        desired is not null && open is { Blocked: null, DesiredHash: not null }
            ? Planner.PlanConfirmation(desired, revision.Commit, _observed, policy)
            : null;

    private OpenChange? FindContinued(Change change) =>
        _changes.TryGetValue(change.Key, out var open) && open.IsContinuedBy(change, FindLive(change.Key))
            ? open
            : null;

    private Change WithOrigin(Change change) =>
        change switch
        {
            { Cause: Cause.FromCommit cause } => change with
            {
                Cause = cause with { ChangedIn = _origins.Find(change, FindLive(change.Key)) },
            },
            { Cause: Cause.FromDrift drift, Desired: { } desired }
                when FindLive(change.Key) is null or { IsTerminating: true } => change with
            {
                Cause = drift with { LastChangeSha = _origins.FindLastChange(desired)?.Sha },
            },
            _ => change,
        };

    private KubeObject? FindLive(ResourceKey key) => _observed.Find(ResourceKinds.ObjectOf(key));

    /// <summary>Generated objects do not count, because the new commit may have changed one of their inputs.</summary>
    private static bool WritesResource(Change change) =>
        change.Operation == ChangeOperation.Delete
        || change
            .Effects.OfType<Effect.ApplyObject>()
            .Any(apply => apply.Desired.Key == ResourceKinds.ObjectOf(change.Key));

    private static bool ReportsRemainingWork(KubeObject? live) =>
        live is not null
        && (
            ReportedProgress.Of(live).State is not (ProgressState.Done or ProgressState.Settling)
            || ReportedBlock.Of(live) is not null
        );
}
