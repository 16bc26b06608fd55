using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Status;

/// <summary>Why a resource is not known to match its manifest. Immutable.</summary>
public sealed record RemainingWork(BlockReason Reason, ReasonClass Class)
{
    public static RemainingWork InProgress { get; } = Of(new BlockReason("Progressing", ""));

    /// <summary>Whether the planner or a worker has rejected the current manifest.</summary>
    public bool IsRejected { get; init; }

    /// <summary>Whether the rejection is of a change that has not started, so that no retry can be running.</summary>
    public bool IsFinal { get; init; }

    public bool IsObstacle => Class is ReasonClass.Interruption or ReasonClass.UserAction;

    public static RemainingWork Of(BlockReason reason) => new(reason, ReasonClasses.Of(reason.Code));

    /// <returns>Null if the status reports that the live spec is applied, and that no change is blocked.</returns>
    public static RemainingWork? ReportedBy(KubeObject live)
    {
        if (ApplyRejection.IsReported(live) && live.FindCondition(ApplyRejection.ConditionType) is { } rejection)
            return Of(new BlockReason(rejection.Reason, rejection.Message));
        // The other conditions of a source describe its own repository.
        if (ResourceKinds.Get(live.Key.Type.Kind).Category == KindCategory.Source)
            return null;
        if (!live.IsTerminating && (live.ObservedGeneration ?? 0) != live.Generation)
            return InProgress;

        var cause = live.FindTrueCondition("Stalled") ?? live.FindTrueCondition("Reconciling");
        if (cause is null && !live.IsConditionTrue("Ready"))
            cause = live.FindCondition("Ready");
        if (cause is { } condition)
            return OfCondition(condition, live);
        if (live.FindCondition("Ready") is { } ready && ReasonClasses.NeedsUserDespiteReady(ready.Reason, live))
            return Of(new BlockReason(ready.Reason, ready.Message));
        // A plan lacks a block while its server is not observed, but the block may also have just ended.
        if (ReportedBlock.Of(live) is { } block)
            return Of(block.Reason).AsPossiblyOutdated();
        return live.IsTerminating ? InProgress : null;
    }

    /// <summary>Returns the same reason for a report that a worker may be about to replace.</summary>
    public RemainingWork AsPossiblyOutdated() =>
        IsObstacle ? new RemainingWork(Reason, ReasonClass.Interruption) : this;

    private static RemainingWork OfCondition(LiveCondition condition, KubeObject live)
    {
        var work = Of(new BlockReason(condition.Reason, condition.Message));
        var isStalled = condition.HasType("Stalled");
        if (work.Class == ReasonClass.UserAction)
        {
            var isOutdated = live.Status.Commit is { } commit && commit != live.Annotation(MetadataKeys.Commit);
            return isOutdated ? work.AsPossiblyOutdated() : work with { IsRejected = isStalled };
        }

        // Failing attempts and tasks keep the reason of normal progress.
        var isInterrupted =
            isStalled
            || live.IsConditionTrue(FailedAttempt.ConditionType)
            || (condition.Reason == ReconcileProgress.TasksNotReady && live.IsCondition("Ready", "False"));
        return isInterrupted ? work with { Class = ReasonClass.Interruption } : work;
    }
}
