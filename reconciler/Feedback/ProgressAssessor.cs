using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Derives the progress of a revision from its plan and from the statuses of the source's resources. Not thread-safe.
/// </summary>
internal sealed class ProgressAssessor(TimeProvider time, FeedbackOptions options)
{
    private readonly ProgressDeadlines _deadlines = new(time, options.ApplyTimeout, options.ProgressTimeout);
    private readonly StallDetector _stalls = new(time);

    public RevisionProgress Assess(PlannedRevision planned, ObservedState observed)
    {
        _deadlines.BeginAssessment();
        var findings = new Findings();
        findings.Unfinished.UnionWith(planned.Uncompared);
        foreach (var change in planned.Plan.Changes)
        {
            if (change is { IsUnmanaged: false, Cause: Cause.FromCommit } || IsRecreation(change, observed))
                AssessChange(change, findings, observed);
        }

        AssessStatuses(planned.Revision, findings, observed);
        AssessOrdered(findings);
        AssessStall(planned, findings, observed);
        var unapplied = planned
            .Unapplied.Where(entry => !findings.Problems.ContainsKey(entry.Key))
            .Select(entry => Problem.Of(ProblemType.Blocked, entry.Key, entry.Value));
        return new RevisionProgress(planned.Revision.Commit, Sorted(findings.Problems.Values), findings.Unfinished)
        {
            Unapplied = Sorted(unapplied),
            Scheduled = Sorted(findings.Scheduled.Values),
            Actions = findings.Actions,
            Deferred = findings.Deferred,
            Unsettled = findings.Unsettled,
            Risks = planned.Risks,
            Violations = planned.Violations,
        };
    }

    /// <summary>Returns the live resources of a source.</summary>
    public static IEnumerable<KubeObject> ResourcesOf(ResourceKey source, ObservedState observed)
    {
        var sourceLabel = MetadataKeys.SourceLabelOf(source);
        // The status of a source describes its own repository, and not the change that created it.
        return ResourceKinds
            .All.Where(kind => kind.Category != KindCategory.Source)
            .SelectMany(kind => observed.OfType(kind.Type).Values)
            .Where(live => live.Label(MetadataKeys.Source) == sourceLabel);
    }

    /// <summary>A deleted resource is drift, but no commit is applied while one of its resources is absent.</summary>
    private static bool IsRecreation(Change change, ObservedState observed) =>
        change is { IsUnmanaged: false, Cause: Cause.FromDrift }
        && change.Blocked?.Code != ObserveMode.BlockCode
        && observed.Find(ResourceKinds.ObjectOf(change.Key)) is null;

    private void AssessChange(Change change, Findings findings, ObservedState observed)
    {
        var key = change.Key;
        if (change.IsScheduled)
        {
            AssessScheduled(change, findings);
            return;
        }

        // The mode Observe applies nothing on purpose. Such a change is among the unapplied ones.
        if (change is { Blocked.Code: ObserveMode.BlockCode, Cause: Cause.FromCommit { FollowsParent: false } })
            return;

        findings.Unfinished.Add(key);
        if (change.Blocked is not { } block)
            AssessUnwritten(change, findings, observed);
        else if (block.Code == ReportedProgress.SuspendedReason)
            findings.Suspended.Add(key);
        else if (ReasonClasses.Of(block.Code) == ReasonClass.Ordering)
            findings.Ordered[key] = block;
        else
            findings.Problems[key] = Problem.Of(ProblemType.Blocked, key, block);
    }

    /// <summary>A delay starts when a worker reports it. Only that report has the deadline and the clients.</summary>
    private void AssessScheduled(Change change, Findings findings)
    {
        findings.Assessed.Add(change.Key);
        if (change.Blocked!.Code == DeletionDelays.Pending)
            findings.Deferred++;
        else if (!change.IsBlockUnreported)
            findings.Scheduled[change.Key] = Problem.Of(ProblemType.Scheduled, change.Key, change.Blocked);
        else
        {
            findings.Unfinished.Add(change.Key);
            findings.AddFailure(change.Key, _deadlines.CheckUnwritten(change, state: null));
        }
    }

    private void AssessUnwritten(Change change, Findings findings, ObservedState observed)
    {
        var live = observed.Find(ResourceKinds.ObjectOf(change.Key));
        var isUnwritten =
            change.Operation == ChangeOperation.Delete
                ? live is { IsTerminating: false }
                : change.Effects.Any(effect => effect is Effect.ApplyObject) && !change.IsInProgress;
        if (!isUnwritten)
            return;
        findings.Assessed.Add(change.Key);
        var hasOwnStatus = live is not null && ResourceKinds.Get(change.Key.Kind).Category != KindCategory.Source;
        findings.AddFailure(
            change.Key,
            _deadlines.CheckUnwritten(change, hasOwnStatus ? ReportedProgress.Of(live!) : null)
        );
    }

    private void AssessStatuses(Revision revision, Findings findings, ObservedState observed)
    {
        var mode = new ObserveMode(revision, observed);
        var signs = new ProgressSigns(observed);
        foreach (var live in ResourcesOf(revision.Commit.Source, observed))
        {
            var key = ResourceKinds.ResourceOf(live.Key);
            foreach (var action in ActionSummary.Of(AutomationStatus.Of(live)))
                findings.Actions.Add((key, action));
            if (findings.Assessed.Contains(key))
                continue;
            // A plan lacks a block while the server is not observed, so only the status shows when the block ends.
            if (ReportedBlock.Of(live) is { Reason.Code: not ObserveMode.BlockCode })
                findings.Unsettled.Add(key);

            var state = mode.HasOutdatedStatus(live)
                ? new ReportedProgress(ProgressState.Applying)
                : ReportedProgress.Of(live);
            if (DelaysCommit(state, live, revision.Commit))
                findings.Unfinished.Add(key);
            else if (!live.IsConditionTrue("Ready"))
                findings.Unsettled.Add(key);

            // The deadline of an earlier commit continues, so that a later commit does not hide its failure.
            var isWaiting =
                findings.Unfinished.Contains(key)
                || (state.State == ProgressState.Settling && _deadlines.IsRunning(key));
            if (state is { State: ProgressState.Failed, Problem: { } failure })
                findings.AddFailure(key, WithCauseFirst(failure, live));
            else if (isWaiting && findings.HasOwnDeadline(key) && !Suspension.IsActive(live))
                findings.AddFailure(key, _deadlines.CheckWritten(key, live.Generation, signs.Of(live), state.Problem));
        }
    }

    /// <summary>An ordering ends by itself, so it fails only if no change that it could wait for is left.</summary>
    private void AssessOrdered(Findings findings)
    {
        var isOtherWorkLeft = findings.Unfinished.Count > findings.Ordered.Count;
        foreach (var (key, block) in findings.Ordered)
            findings.AddFailure(key, _deadlines.CheckOrdered(key, block, isOtherWorkLeft));
    }

    /// <summary>A change that needs a user fails before its deadline, as it does for <c>reconcile</c>.</summary>
    private void AssessStall(PlannedRevision planned, Findings findings, ObservedState observed)
    {
        if (findings.Unfinished.Count == 0)
        {
            _stalls.Reset();
            return;
        }

        var remaining = new RevisionComparison(planned, observed, declared: null, time.GetUtcNow()).FindRemaining();
        if (!_stalls.IsStalled(planned.Revision.Commit.Sha, remaining.Values))
            return;
        foreach (var key in findings.Unfinished)
        {
            // A rejection is already a problem, unless it is intentional, as a suspension is.
            if (
                remaining.GetValueOrDefault(key) is { Class: ReasonClass.UserAction, IsRejected: false } work
                && work.Reason.Code is not (ReportedProgress.SuspendedReason or ReportedProgress.DeadlineReason)
                && findings.Problems.GetValueOrDefault(key)?.Reason is null or ReportedProgress.DeadlineReason
            )
                findings.Problems[key] = Problem.Of(ProblemType.Failed, key, work.Reason);
        }
    }

    /// <summary>An unready pod or a long restore delays only the commit that changed its resource.</summary>
    private static bool DelaysCommit(ReportedProgress progress, KubeObject live, Commit commit) =>
        progress.State == ProgressState.Settling
            ? live.Annotation(MetadataKeys.Commit) == commit.Sha
            : progress.State != ProgressState.Done;

    /// <summary>
    /// A status ends with the cause from a pod, which the length limit of a description would remove.
    /// </summary>
    private static BlockReason WithCauseFirst(BlockReason failure, KubeObject live) =>
        failure.Code == ReportedProgress.DeadlineReason && PodCauses.ReportedBy(live) is { } pods
            ? failure with
            {
                Explanation = pods.Describe(),
            }
            : failure;

    private static List<Problem> Sorted(IEnumerable<Problem> problems) =>
        [.. problems.OrderBy(problem => problem.Type).ThenBy(problem => problem.Resource)];

    /// <summary>The results of one assessment.</summary>
    private sealed class Findings
    {
        public Dictionary<ResourceKey, Problem> Problems { get; } = [];

        public Dictionary<ResourceKey, Problem> Scheduled { get; } = [];

        public List<(ResourceKey Resource, ActionSummary Action)> Actions { get; } = [];

        public int Deferred { get; set; }

        /// <summary>The changes that wait for other changes.</summary>
        public Dictionary<ResourceKey, BlockReason> Ordered { get; } = [];

        public HashSet<ResourceKey> Unfinished { get; } = [];

        public HashSet<ResourceKey> Unsettled { get; } = [];

        /// <summary>The resources whose change is suspended. That is intentional, so it has no deadline.</summary>
        public HashSet<ResourceKey> Suspended { get; } = [];

        /// <summary>The resources whose status says nothing about their planned change.</summary>
        public HashSet<ResourceKey> Assessed { get; } = [];

        public bool HasOwnDeadline(ResourceKey key) =>
            !Suspended.Contains(key) && !Ordered.ContainsKey(key) && !Problems.ContainsKey(key);

        public void AddFailure(ResourceKey key, BlockReason? failure)
        {
            if (failure is null)
                return;
            Unfinished.Add(key);
            Problems.TryAdd(key, Problem.Of(ProblemType.Failed, key, failure));
        }
    }
}
