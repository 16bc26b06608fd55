namespace GitOpsKafka.Core.Servers;

/// <summary>
/// Decides when a change that an external cluster rejected is attempted again. The cluster's administrators can grant a
/// permission or change a policy at any time, and nothing signals that. The delay equals the time for which the resource
/// has been failing, so it doubles with each attempt and needs no state besides the status. Pure.
/// </summary>
public static class RejectionBackoff
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxDelayIfDenied = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    /// <summary>Returns the health that makes the reconciler request the change again, or null if none is due.</summary>
    /// <param name="live">A topic or user.</param>
    /// <param name="cluster">Its live cluster. The attempt is due immediately after the cluster has recovered.</param>
    public static Health? DueRetry(KubeObject live, KubeObject cluster, DateTimeOffset now)
    {
        if (
            ReportedRejection(live) is not { } rejection
            || live.ConditionSince("Stalled") is not { } rejectedAt
            || live.IsTerminating
            || Suspension.IsActive(live)
            || !ExternalReasons.IsUsable(cluster)
        )
            return null;

        var failingFor = rejectedAt - (live.ConditionSince("Ready") ?? rejectedAt);
        var maxDelay = rejection.Code == ExternalReasons.PermissionDenied ? MaxDelayIfDenied : MaxDelay;
        var delay = TimeSpan.FromTicks(Math.Clamp(failingFor.Ticks, MinDelay.Ticks, maxDelay.Ticks));
        var hasRecovered =
            cluster.ConditionSince("Ready") > rejectedAt
            || cluster.ConditionSince(ExternalReasons.UsersReadable) > rejectedAt;
        return hasRecovered || now - rejectedAt >= delay
            ? new Health.Retrying(rejection.Code, rejection.Explanation) { IsRetryPending = true }
            : null;
    }

    /// <summary>Returns the rejection that the status reports for the current spec, or null.</summary>
    internal static BlockReason? ReportedRejection(KubeObject live) =>
        live.FindTrueCondition("Stalled") is { } stalled
        && ExternalReasons.IsRejection(stalled.Reason)
        && !ReconcileProgress.IsReconciling(live)
            ? new BlockReason(stalled.Reason, stalled.Message)
            : null;
}
