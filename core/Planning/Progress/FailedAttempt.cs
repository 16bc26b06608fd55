using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>A failure that a retry can fix, as the status of a live resource reports it. Immutable.</summary>
/// <param name="Reason">The reason of the condition, such as <c>KafkaUnreachable</c>.</param>
/// <param name="IsRetryPending">
/// The worker has stopped trying, so the reconciler must request the change again. Otherwise a worker is probably still
/// trying.
/// </param>
/// <param name="Since">The transition time of the condition. It distinguishes one failure from the next.</param>
public sealed record FailedAttempt(string Reason, bool IsRetryPending, DateTimeOffset? Since)
{
    /// <summary>The condition that is true from a retryable failure until the next attempt reports its state.</summary>
    public const string ConditionType = "RetryPending";

    /// <summary>The reason of an irreversible update whose request is too old to be trusted.</summary>
    public const string UpdateUnconfirmed = nameof(UpdateUnconfirmed);

    /// <summary>Returns the failure that the status reports, or null if it reports none that is retried.</summary>
    public static FailedAttempt? Of(KubeObject live)
    {
        // The reconciler itself retries the repository of a GitSource.
        if (live.IsTerminating || ResourceKinds.Get(live.Key.Type.Kind).Category == KindCategory.Source)
            return null;
        if (live.FindTrueCondition(ConditionType) is { } pending)
            return new FailedAttempt(pending.Reason, IsRetryPending: true, live.ConditionSince(ConditionType));

        // Kinds that run pods report a failure that is retried as Stalled.
        if (live.FindTrueCondition("Stalled") is { } stalled && IsRetried(stalled.Reason))
            return new FailedAttempt(stalled.Reason, IsRetryPending: true, live.ConditionSince("Stalled"));

        var isFailing = live.IsCondition("Ready", "False") && ReconcileProgress.IsReconciling(live);
        return isFailing && live.FindTrueCondition("Reconciling") is { } reconciling
            ? new FailedAttempt(reconciling.Reason, IsRetryPending: false, live.ConditionSince("Ready"))
            : null;
    }

    private static bool IsRetried(string reason) =>
        reason is ReconcileProgress.DeadlineExceeded or UpdateUnconfirmed
        || reason.EndsWith("Unreachable", StringComparison.Ordinal);
}
