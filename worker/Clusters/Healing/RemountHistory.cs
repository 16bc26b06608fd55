using GitOpsKafka.Core.Kinds.Clusters.Healing;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>
/// Records which failed volumes of a cluster have been tried in a new pod. A worker that restarts tries once more,
/// which is harmless. Not thread-safe.
/// </summary>
internal sealed class RemountHistory
{
    /// <summary>A volume that has worked for this long is repaired, so its next failure is a new one.</summary>
    private static readonly TimeSpan RecoveryTime = TimeSpan.FromHours(1);

    /// <summary>
    /// The pod whose restart became due, and when the volume last failed, by the UID of the first PVC.
    /// </summary>
    private readonly Dictionary<string, (string PodUid, long FailedAt)> _attempts = new(StringComparer.Ordinal);

    /// <summary>Clears <see cref="NodeFailure.NeedsRemount"/> if the volume has failed in a new pod as well.</summary>
    /// <param name="delay">A pod that was recreated before this delay may have met the same outage.</param>
    public NodeFailure Apply(NodeFailure failure, TimeSpan delay, TimeProvider time)
    {
        if (!failure.NeedsRemount)
            return failure;
        var (key, pod) = (failure.Node.Pvcs[0].Uid, failure.Node.Pod!.Uid);
        var isKnown = _attempts.Remove(key, out var attempt) && time.GetElapsedTime(attempt.FailedAt) < RecoveryTime;
        var firstPod = isKnown ? attempt.PodUid : pod;
        if (isKnown || failure.LostFor >= delay)
            _attempts[key] = (firstPod, time.GetTimestamp());
        return failure with { NeedsRemount = firstPod == pod };
    }
}
