using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Reconciler.Loop;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Derives the progress of a revision from its plan and from the statuses of the source's resources. Not thread-safe.
/// </summary>
/// <param name="applyTimeout">
/// The time after which a change that has not started counts as failed. A resource that admission denies is never
/// written, so no status reports that failure.
/// </param>
internal sealed class ProgressAssessor(TimeProvider time, TimeSpan applyTimeout)
{
    private Dictionary<ResourceKey, Wait> _waits = [];

    public RevisionProgress Assess(PlannedRevision planned, ObservedState observed)
    {
        var commit = planned.Revision.Commit;
        var states = ReadStates(commit, observed);
        var unfinished = states.Keys.ToHashSet();
        var problems = new Dictionary<ResourceKey, Problem>();
        var waits = new Dictionary<ResourceKey, Wait>();
        foreach (var change in planned.Plan.Changes)
        {
            if (change.IsUnmanaged || change.Cause is not Cause.FromCommit)
                continue;
            unfinished.Add(change.Key);
            if (change.Blocked is { } block)
            {
                // A suspension is intentional, and an ordering ends by itself, so the change is only pending.
                if (block.Code != ReportedProgress.SuspendedReason && !OrderingBlocks.Contain(block))
                    problems[change.Key] = Problem.Of(ProblemType.Blocked, change.Key, block);
            }
            else if (IsUnwritten(change, observed))
            {
                states.Remove(change.Key, out var state);
                if (CheckUnwritten(change, state, waits) is { } failure)
                    problems[change.Key] = Problem.Of(ProblemType.Failed, change.Key, failure);
            }
        }

        foreach (var (key, state) in states)
        {
            var hasFailed =
                state.State == ProgressState.Failed
                || (state.State == ProgressState.ParentMissing && IsOverdue(Continue(key, "", null, waits)));
            if (hasFailed)
                problems.TryAdd(key, Problem.Of(ProblemType.Failed, key, state.Problem!));
        }

        _waits = waits;
        var ordered = problems.Values.OrderBy(problem => problem.Type).ThenBy(problem => problem.Resource);
        return new RevisionProgress(commit, [.. ordered], unfinished)
        {
            Risks = planned.Risks,
            Violations = planned.Violations,
        };
    }

    /// <summary>Returns the source's resources whose status reports unfinished work.</summary>
    private static Dictionary<ResourceKey, ReportedProgress> ReadStates(Commit commit, ObservedState observed)
    {
        var sourceLabel = commit.SourceLabel;
        var states = new Dictionary<ResourceKey, ReportedProgress>();
        // The status of a source describes its own repository, and not the change that created it.
        foreach (var kind in ResourceKinds.All.Where(kind => kind.Category != KindCategory.Source))
        {
            foreach (var live in observed.OfType(kind.Type).Values)
            {
                if (live.Label(MetadataKeys.Source) != sourceLabel)
                    continue;
                var progress = ReportedProgress.Of(live);
                if (IsRelevant(progress, live, commit))
                    states[ResourceKinds.ResourceOf(live.Key)] = progress;
            }
        }

        return states;
    }

    /// <summary>An unready pod or a long restore delays only the commit that changed its resource.</summary>
    private static bool IsRelevant(ReportedProgress progress, KubeObject live, Commit commit) =>
        progress.State == ProgressState.Settling
            ? live.Annotation(MetadataKeys.Commit) == commit.Sha
            : progress.State != ProgressState.Done;

    private static bool IsUnwritten(Change change, ObservedState observed) =>
        change.Operation == ChangeOperation.Delete
            ? observed.Find(ResourceKinds.ObjectOf(change.Key)) is { IsTerminating: false }
            : change.Effects.Any(effect => effect is Effect.ApplyObject);

    /// <summary>
    /// Returns the failure of a change that has not written its resource, or null. A failure that the status reported
    /// before the change does not count yet, because the change may be its fix.
    /// </summary>
    private BlockReason? CheckUnwritten(Change change, ReportedProgress? state, Dictionary<ResourceKey, Wait> waits)
    {
        var failure = state is { State: ProgressState.Failed } ? state.Problem : null;
        var wait = Continue(change.Key, change.Desired?.Hash ?? "delete", failure, waits);
        if (!IsOverdue(wait))
            return failure == wait.EarlierFailure ? null : failure;
        return state?.Problem
            ?? new BlockReason(
                ReportedProgress.DeadlineReason,
                $"not applied within {GoDuration.Format(applyTimeout)}; "
                    + $"run: gitopskafka audit list --resource {change.Key}"
            );
    }

    private Wait Continue(ResourceKey key, string goal, BlockReason? failure, Dictionary<ResourceKey, Wait> waits)
    {
        if (!_waits.TryGetValue(key, out var wait) || wait.Goal != goal)
            wait = new Wait(goal, time.GetTimestamp(), failure);
        waits[key] = wait;
        return wait;
    }

    private bool IsOverdue(Wait wait) => time.GetElapsedTime(wait.Since) >= applyTimeout;

    /// <param name="Goal">Identifies what the resource waits for. Another goal starts a new wait.</param>
    private sealed record Wait(string Goal, long Since, BlockReason? EarlierFailure);
}
