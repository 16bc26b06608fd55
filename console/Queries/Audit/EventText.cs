using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Queries.Audit;

/// <summary>Describes events in human-readable text. Pure.</summary>
public static class EventText
{
    private const string TypePrefix = "io.gitopskafka.";

    /// <summary>
    /// Returns the event type without the common prefix and the version, such as <c>change.applied</c>.
    /// </summary>
    public static string ShortType(PlatformEvent data) => ShortType(data.EventType);

    /// <param name="type">A key of <see cref="EventTypes.ByName"/>.</param>
    public static string ShortType(string type) => type[TypePrefix.Length..type.LastIndexOf('.')];

    public static string ShortId(string changeId) => changeId.Length > 8 ? changeId[..8] : changeId;

    /// <summary>Returns the commit that the event refers to, or null if it refers to none.</summary>
    public static Commit? CommitOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.RevisionObserved revision => revision.Commit,
            PlatformEvent.RevisionRejected revision => revision.Commit,
            PlatformEvent.ChangeRequested { Cause: { IsHandApplied: false, IsCommitUnknown: false } } change => change
                .Cause
                .Commit,
            PlatformEvent.ChangeBlocked { Cause: { IsHandApplied: false, IsCommitUnknown: false } } change => change
                .Cause
                .Commit,
            PlatformEvent.DriftDetected drift => drift.Commit,
            PlatformEvent.ChangeUnblocked ended => ended.RestoredBy,
            _ => null,
        };

    /// <summary>
    /// Returns what the canary measured during a change, if the event is an outcome that has the figures.
    /// </summary>
    public static ClientImpactData? ClientsOf(PlatformEvent? data) =>
        data switch
        {
            PlatformEvent.ChangeApplied change => change.Clients,
            PlatformEvent.ChangeFailed change => change.Clients,
            PlatformEvent.ChangeSuperseded change => change.Clients,
            _ => null,
        };

    public static string Describe(PlatformEvent data)
    {
        var text = DescribeData(data);
        var partial = (data as PlatformEvent.ChangeFailed)?.Effects
            ?? (data as PlatformEvent.ChangeSuperseded)?.Effects;
        if (partial is { } effects)
            text += $"; already applied: {string.Join("; ", effects)}";
        return ClientsOf(data) is { } clients ? $"{text}; clients: {clients}" : text;
    }

    private static string DescribeResult(WriteResult result) =>
        result switch
        {
            WriteResult.Applied => "applied",
            WriteResult.Unchanged => "it did not exist",
            WriteResult.Rejected => "the server rejected it",
            _ => "the server did not confirm it",
        };

    private static string DescribeData(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.RevisionObserved revision =>
                $"commit {revision.Commit.ShortSha} by {Author(revision.Commit)}: "
                    + $"{FirstLine(revision.Commit.Message)} ({Print.Count(revision.Resources, "resource")}, "
                    + $"{Print.Count(revision.Warnings.Length + revision.OmittedWarnings, "warning")})"
                    + (
                        revision.Replaces is { } replaced
                            ? $"; the history was rewritten, and lacks commit {replaced}"
                            : ""
                    ),
            PlatformEvent.RevisionRejected revision =>
                $"commit {revision.Commit.ShortSha} by {Author(revision.Commit)} has "
                    + $"{Print.Count(revision.Errors.Length + revision.OmittedErrors, "error")}: "
                    + $"{revision.Errors.FirstOrDefault()}",
            PlatformEvent.ChangeRequested change =>
                $"{PlanPrinter.OperationName(change.Operation)} because of {DescribeCause(change.Cause)}: "
                    + $"{string.Join("; ", change.Effects.Select(effect => effect.Summary))}"
                    + (change.Approval is { } approval ? $"; {approval.By} approved {approval.Value}" : ""),
            PlatformEvent.ChangeBlocked change =>
                $"{PlanPrinter.OperationName(change.Operation)} because of {DescribeCause(change.Cause)}: "
                    + $"{change.Reason.Explanation} [{change.Reason.Code}]",
            PlatformEvent.ChangeUnblocked unblocked =>
                $"no longer blocked; the block began at {unblocked.Since:yyyy-MM-ddTHH:mm:ssZ} [{unblocked.Reason}]",
            PlatformEvent.ChangeConfirmed => "the newest commit still has the change",
            PlatformEvent.ReconciliationSuspended { Managers.IsEmpty: true } => "suspended by a commit",
            PlatformEvent.ReconciliationSuspended started => $"suspended by {Managers(started.Managers)}",
            PlatformEvent.ReconciliationResumed ended =>
                $"resumed; the suspension began at {ended.Since:yyyy-MM-ddTHH:mm:ssZ}",
            PlatformEvent.ChangeStarted change => $"by {change.Worker}, attempt {change.Attempt}",
            PlatformEvent.ChangeProgressed change => change.Describe(),
            PlatformEvent.ChangeApplied change => $"{string.Join("; ", change.Effects)} in "
                + $"{Durations.Format(TimeSpan.FromMilliseconds(change.DurationMs))}{(change.IsResumed ? ", resumed" : "")}",
            PlatformEvent.ChangeFailed change => $"{change.Message} [{change.Reason}] attempt {change.Attempt}, "
                + $"{(change.IsRetried ? "will be retried" : "requires manual action or a new commit")}",
            PlatformEvent.ChangeSuperseded change => DescribeSuccessor(change),
            PlatformEvent.ChangeUnchanged => "the live state already matched",
            PlatformEvent.DriftDetected { IsUndeclared: true } drift =>
                $"undeclared change, not reverted: {string.Join("; ", drift.Deltas.Select(PlanPrinter.Print))}",
            PlatformEvent.DriftDetected drift when OutsideDeletion.IsReportedBy(drift) =>
                "the resource was deleted outside Git, which still declares it",
            PlatformEvent.DriftDetected drift =>
                $"changed by {Managers(drift.Managers)}: {string.Join("; ", DriftedDeltas(drift).Select(PlanPrinter.Print))}",
            PlatformEvent.TopicRecreated topic =>
                $"the event topic {topic.TopicId} replaced {topic.PreviousTopicId}, whose events are lost",
            PlatformEvent.WriteStarted write => $"{write.Description}, by {write.Worker}",
            PlatformEvent.WriteFinished write => $"{write.Description}: {DescribeResult(write.Result)}",
            PlatformEvent.OperationDecided { Message: null } done => $"{done.Description}: {done.Decision}",
            PlatformEvent.OperationDecided done => $"{done.Description}: {done.Decision}; {done.Message}",
            PlatformEvent.DiskLost { Pvc: { } pvc } loss => $"{loss.Pod} lost its disk: PVC {pvc} was replaced",
            PlatformEvent.DiskLost loss => $"{loss.Pod} lost its disk: directory {loss.Id} replaced {loss.PreviousId}",
            PlatformEvent.GapDetected gap =>
                $"offsets {gap.FirstOffset} to {gap.LastOffset} of {gap.Topic}-{gap.Partition} [{gap.Reason}]",
            PlatformEvent.GapAccepted gap =>
                $"offsets {gap.FirstOffset} to {gap.LastOffset} of {gap.Topic}-{gap.Partition}, as {gap.GapsId}",
            PlatformEvent.CheckpointStored stored =>
                $"checkpoint {stored.Checkpoint} at {Durations.FormatTime(stored.Time)}"
                    + (stored.Commit is { } sha ? $", commit {ShortId(sha)}" : "")
                    + $", hash {stored.Hash}",
            PlatformEvent.DrillFinished { Reason: { } reason } drill => $"{drill.Message} [{reason}]",
            PlatformEvent.DrillFinished drill =>
                $"restored and verified {drill.Records} records of checkpoint {drill.Checkpoint} in "
                    + Durations.Format(TimeSpan.FromMilliseconds(drill.DurationMs)),
            PlatformEvent.RestoreStarted restore =>
                $"{restore.Records} records of {Print.Count(restore.Topics, "topic")} from checkpoint "
                    + $"{restore.Checkpoint}, hash {restore.Hash}",
            PlatformEvent.RestoreFinished { Reason: { } reason } restore => $"{restore.Message} [{reason}]",
            PlatformEvent.RestoreFinished { WasAlreadyCompleted: true } =>
                "the restore had already completed, so nothing was written",
            PlatformEvent.RestoreFinished restore =>
                $"restored {restore.Records} records of {Print.Count(restore.Topics, "topic")} and the offsets of "
                    + $"{Print.Count(restore.Groups, "consumer group")} in "
                    + Durations.Format(TimeSpan.FromMilliseconds(restore.DurationMs)),
            PlatformEvent.AdmissionReviewed admission => $"{admission.Operation} by "
                + $"{admission.User}{(admission.IsDryRun ? " (dry run)" : "")}{(admission.RuleIds.IsEmpty ? "" : $": {string.Join(", ", admission.RuleIds)}")}",
            _ => "",
        };

    /// <summary>
    /// Returns what replaced a change. It omits the sequence number, which can be a timestamp and identifies no commit
    /// for a reader.
    /// </summary>
    public static string DescribeSuccessor(PlatformEvent.ChangeSuperseded change) =>
        change switch
        {
            { FormerLeader: not null } => "by a new leader",
            { IsCanceled: true } => "canceled before it was complete",
            { By: 0 } => "by a newer change",
            _ => "by a newer commit",
        };

    /// <summary>Returns the names of the author and of the person who merged the commit, without addresses.</summary>
    public static string Author(Commit commit) =>
        commit.Merged is { } merged
            ? $"{NameOf(merged.Author)}, merged by {NameOf(commit.Author)}"
            : NameOf(commit.Author);

    /// <summary>Returns the name of an author, without the email address.</summary>
    public static string NameOf(string author) => author.Length == 0 ? "unknown" : author.Split('<', 2)[0].Trim();

    public static string FirstLine(string message) => message.Split('\n', 2)[0].TrimEnd('\r');

    public static string Managers(IReadOnlyCollection<string> managers) =>
        managers.Count == 0 ? "unknown" : string.Join(", ", managers);

    public static StatusLevel LevelOf(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeApplied
            or PlatformEvent.WriteFinished { Result: WriteResult.Applied }
            or PlatformEvent.OperationDecided { Decision: nameof(OperationPhase.Succeeded) }
            or PlatformEvent.DrillFinished { Reason: null }
            or PlatformEvent.RestoreFinished { Reason: null } => StatusLevel.Success,
            PlatformEvent.ChangeFailed
            or PlatformEvent.ChangeBlocked
            or PlatformEvent.RevisionRejected
            or PlatformEvent.TopicRecreated
            or PlatformEvent.DiskLost
            or PlatformEvent.GapDetected
            or PlatformEvent.OperationDecided
            {
                Decision: nameof(OperationPhase.Unconfirmed)
                    or nameof(OperationPhase.Rejected)
                    or nameof(OperationPhase.Expired),
            }
            or PlatformEvent.WriteFinished { Result: WriteResult.Rejected or WriteResult.Unknown }
            or PlatformEvent.DrillFinished
            or PlatformEvent.RestoreFinished
            or PlatformEvent.AdmissionReviewed { IsAllowed: false } => StatusLevel.Error,
            PlatformEvent.DriftDetected or PlatformEvent.ChangeProgressed => StatusLevel.Warning,
            _ => StatusLevel.Neutral,
        };

    /// <summary>Returns whether the worker applied the defaults of the event cluster, so there is no author.</summary>
    public static bool IsFromDefaults(CauseData cause) =>
        cause is { Kind: "kubectl", Managers: [MetadataKeys.FieldManager] };

    /// <summary>Returns text such as <c>commit 69f74e14 by Ada</c> or <c>drift by kubectl-edit</c>.</summary>
    public static string DescribeCause(CauseData cause) =>
        cause.Kind switch
        {
            "drift" => $"drift by {Managers(cause.Managers)}",
            _ when IsFromDefaults(cause) => "the configured defaults",
            "automatic" => $"an automatic request ({cause.Reason})",
            "kubectl" => $"a manual change by {Managers(cause.Managers)}",
            _ when cause.IsCommitUnknown => "an earlier commit",
            _ when cause.Commit.Merged is { } merged =>
                $"commit {ShortId(merged.Sha)} by {Author(cause.Commit)} in {cause.Commit.ShortSha}",
            _ => $"commit {cause.Commit.ShortSha} by {Author(cause.Commit)}",
        };

    /// <summary>
    /// Returns each field in the direction in which it drifted. The event stores the correction, from the live value
    /// to the desired value, so the values are swapped. The event for a generated Secret has no commit and no values;
    /// it only records what the worker did, and is not swapped. Neither is an undeclared change, which has no commit.
    /// </summary>
    internal static IEnumerable<FieldDelta> DriftedDeltas(PlatformEvent.DriftDetected drift) =>
        drift.Deltas.Select(delta =>
            drift.Commit is null ? delta : new FieldDelta(delta.Path, delta.After, delta.Before)
        );
}
