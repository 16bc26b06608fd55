using GitOpsKafka.Core.Identity;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>Creates the events that report revisions and changes. Pure.</summary>
internal static class ReconcilerEvents
{
    /// <summary>The maximum number of errors or warnings that one event lists. The rest are only counted.</summary>
    private const int MaxListedErrors = 200;

    /// <summary>The maximum number of warnings, and of denials, that the event of one change lists.</summary>
    private const int MaxListedViolations = 20;

    private const int MaxListedCreations = 100;

    /// <param name="plan">The first plan of the revision; null if the revision is rejected.</param>
    public static PlatformEvent Of(Revision revision, Plan? plan = null)
    {
        var problems = revision.IsValid ? revision.Warnings : revision.Errors;
        var listed = problems.Take(MaxListedErrors).Select(problem => problem.ToString()).ToImmutableArray();
        var omitted = problems.Length - listed.Length;
        if (!revision.IsValid)
            return new PlatformEvent.RevisionRejected(revision.Commit, listed) { OmittedErrors = omitted };
        return new PlatformEvent.RevisionObserved(revision.Commit, revision.Resources.Count, listed)
        {
            OmittedWarnings = omitted,
            Replaces = revision.Replaces,
            Creations = plan is null ? null : CreationsOf(plan),
        };
    }

    public static PlatformEvent Of(ReportedBlock endedBlock, Commit? restoredBy) =>
        new PlatformEvent.ChangeUnblocked(endedBlock.Key, endedBlock.Reason.Code, endedBlock.Since)
        {
            Approval = endedBlock.Approval,
            RestoredBy = restoredBy,
        };

    /// <summary>Returns the events for a change. Drift is reported before the change that reverts it.</summary>
    public static IEnumerable<PlatformEvent> Of(ChangeAttempt attempt, Plan plan)
    {
        var change = attempt.Change;
        var cause = CauseData.Of(change);
        var deltas = EventDeltas.Of(change.Deltas);
        EffectData[] effects = [.. change.Effects.Select(EffectData.Of)];
        if (change.Cause is Cause.FromDrift drift && !attempt.IsDriftReported)
            yield return new PlatformEvent.DriftDetected(change.Id, change.Key, drift.Commit, drift.Managers, deltas);
        if (change.Blocked is { } reason)
            yield return new PlatformEvent.ChangeBlocked(
                change.Id,
                change.Operation,
                change.Key,
                cause,
                reason,
                [.. effects]
            )
            {
                DelaySeconds = (long?)change.Delay?.TotalSeconds,
                ReplacedDeadline = change.ReplacedDeadline,
                NeededApproval = change.NeededApproval,
                Approval = change.Approval,
                IsHandover = Handovers.IsHandover(change) ? true : null,
                Warnings = MessagesOf(attempt, Severity.Warn),
                Denials = MessagesOf(attempt, Severity.Deny),
            };
        else
            yield return new PlatformEvent.ChangeRequested(
                change.Id,
                plan.Id,
                change.Operation,
                change.Key,
                cause,
                deltas,
                [.. effects],
                change.Manifest
            )
            {
                Hold = change.Hold,
                Restarts = attempt.Restarts,
                EarlierRequests = attempt.EarlierRequests,
                IsHeadUnknown = attempt.IsHeadUnknown,
                HasNewRequest = attempt.HasNewRequest,
                Approval = change.Approval,
                IsParentRemoved = change.IsParentRemoved,
                IsOnlyMove = change.IsOnlyMove,
                File = change.Desired is { } desired ? ManifestOrigin.FileOf(desired, cause.Commit) : null,
                Warnings = MessagesOf(attempt, Severity.Warn),
                Denials = MessagesOf(attempt, Severity.Deny),
            };
    }

    /// <returns>Null if there are too many, because a partial list would end the blocks of the others.</returns>
    private static ImmutableArray<string>? CreationsOf(Plan plan)
    {
        var creations = plan.Changes.Where(change => change.Operation == ChangeOperation.Create).ToList();
        if (creations.Count > MaxListedCreations)
            return null;
        return creations.Select(change => change.Key.ToString()).ToImmutableArray();
    }

    /// <returns>Null if the change has no violation of that severity.</returns>
    private static ImmutableArray<string>? MessagesOf(ChangeAttempt attempt, Severity severity)
    {
        var violations = attempt.Violations.RemoveAll(violation => violation.Severity != severity);
        if (violations.IsEmpty)
            return null;
        var listed = violations.Take(MaxListedViolations).Select(violation => violation.ToString()).ToImmutableArray();
        return violations.Length > listed.Length ? listed.Add($"and {violations.Length - listed.Length} more") : listed;
    }
}
