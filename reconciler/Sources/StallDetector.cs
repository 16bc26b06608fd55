namespace GitOpsKafka.Reconciler.Sources;

/// <summary>
/// Decides when waiting longer will not complete a commit. Any change in progress may remove an obstacle, as a new
/// topic does for an offset reset, and the status shows that only after the next retry. Not thread-safe.
/// </summary>
internal sealed class StallDetector(TimeProvider time)
{
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan RecoveryTime = TimeSpan.FromMinutes(1);

    /// <summary>Another source or operator may be creating a dependency, and consumers take time to leave.</summary>
    private static readonly TimeSpan DependencyTime = TimeSpan.FromMinutes(2);

    /// <summary>The kubelet updates a mounted Secret only with its periodic sync.</summary>
    private static readonly TimeSpan SecretPropagationTime = TimeSpan.FromMinutes(2.5);

    private (string Sha, int Count)? _idleState;
    private long _idleSince;

    public void Reset() => _idleState = null;

    /// <summary>Returns whether an obstacle has lasted while nothing was in progress.</summary>
    public bool IsStalled(string sha, IReadOnlyCollection<RemainingWork> remaining)
    {
        if (remaining.Any(work => work.Class == ReasonClass.Progress) || !remaining.Any(work => work.IsObstacle))
        {
            Reset();
            return false;
        }

        if (_idleState != (sha, remaining.Count))
        {
            _idleState = (sha, remaining.Count);
            _idleSince = time.GetTimestamp();
        }

        var idleTime = time.GetElapsedTime(_idleSince);
        return remaining.All(work => !work.IsObstacle || idleTime >= GracePeriodOf(work));
    }

    private static TimeSpan GracePeriodOf(RemainingWork work) =>
        work switch
        {
            { IsFinal: true } => TimeSpan.Zero,
            { IsRejected: false } when IsWaitForOthers(work.Reason.Code) => DependencyTime,
            { Class: ReasonClass.UserAction } => RetryTime,
            { Reason.Code: "WaitingForSecret" } => SecretPropagationTime,
            _ => RecoveryTime,
        };

    private static bool IsWaitForOthers(string reason) =>
        reason
            is "CertificateNotFound"
                or "ClusterNotFound"
                or "GroupActive"
                or "PasswordNotFound"
                or "ReferenceNotRegistered"
                or "SecretNotFound";
}
