namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>How far the last change of a live resource has come, as its status reports it. Immutable.</summary>
/// <param name="Problem">The reason and message of a failure or of a missing parent; otherwise null.</param>
public sealed record ReportedProgress(ProgressState State, BlockReason? Problem = null)
{
    /// <summary>The reason of a change that did not complete in time.</summary>
    public const string DeadlineReason = ReconcileProgress.DeadlineExceeded;

    /// <summary>The reason of a change that is blocked because its resource or its source is suspended.</summary>
    public const string SuspendedReason = PolicyGate.Paused;

    private static readonly ReportedProgress Done = new(ProgressState.Done);

    public static ReportedProgress Of(KubeObject live)
    {
        // The conditions of an earlier generation say nothing about the current manifest.
        if ((live.ObservedGeneration ?? 0) != live.Generation)
            return new ReportedProgress(ProgressState.Applying);
        var failure = live.FindTrueCondition("Stalled") ?? live.FindTrueCondition(FailedAttempt.ConditionType);
        if (failure is { } failed)
            return new ReportedProgress(ProgressState.Failed, ProblemOf(failed));
        if (live.IsTerminating || ReconcileProgress.IsReconciling(live))
            return new ReportedProgress(ProgressState.Applying);
        if (live.FindTrueCondition("Reconciling") is not { } reconciling)
            return Done;
        var problem = ProblemOf(reconciling);
        return problem.Code == ReconcileProgress.ClusterNotFound
            ? new ReportedProgress(ProgressState.ParentMissing, problem)
            : new ReportedProgress(ProgressState.Settling);
    }

    private static BlockReason ProblemOf(LiveCondition condition) => new(condition.Reason, condition.Message);
}

public enum ProgressState
{
    Done,

    /// <summary>A worker is applying the change, or has not reported it yet.</summary>
    Applying,

    /// <summary>No worker is active, but the pods or tasks of the resource have not finished.</summary>
    Settling,

    /// <summary>The resource waits for a parent that does not exist.</summary>
    ParentMissing,

    /// <summary>The worker has given up. The change may be retried later.</summary>
    Failed,
}
