using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>
/// Tracks the progress of the replicas that one run waits for, and whether they are still growing. Not thread-safe;
/// held only in memory.
/// </summary>
internal sealed class CatchUpProgress
{
    private static readonly TimeSpan MaxCanaryWait = TimeSpan.FromSeconds(30);

    private CopyRateMeter _rate = new();
    private long? _canaryLagsSince;
    private long? _copiedBytes;
    private string _remainingText = "";

    /// <summary>
    /// Resets the measurement when another node restarts, because the copy rate of the previous node does not apply to
    /// it.
    /// </summary>
    public void Reset()
    {
        (_rate, _copiedBytes, _remainingText) = (new CopyRateMeter(), null, "");
        _canaryLagsSince = null;
    }

    /// <summary>
    /// Removes the canary topic from the health when its replicas have lagged for too long. A short wait for them keeps
    /// a restart from failing probes, but the topic has no data that would justify blocking the restart.
    /// </summary>
    /// <param name="limit">Shortens the wait, so that it ends before the progress deadline.</param>
    public Observed<KafkaHealthView> LimitCanaryWait(
        Observed<KafkaHealthView> health,
        TimeSpan limit,
        TimeProvider time
    )
    {
        if (health is not Observed<KafkaHealthView>.Known known)
            return health;
        if (!known.Value.Partitions.Any(partition => partition is { Topic: CanaryTopic.Name, IsUnderReplicated: true }))
        {
            _canaryLagsSince = null;
            return health;
        }

        _canaryLagsSince ??= time.GetTimestamp();
        var waited = time.GetElapsedTime(_canaryLagsSince.Value);
        return waited < MaxCanaryWait && waited < limit
            ? health
            : new Observed<KafkaHealthView>.Known(known.Value.WithoutCanary());
    }

    /// <summary>
    /// Measures the progress. Call it only when a report is due, because the brokers must list all their replicas.
    /// </summary>
    /// <returns>The progress for the audit log; null if nothing was copied or Kafka did not respond.</returns>
    public async Task<CopyProgressData?> MeasureAsync(
        IKafkaAdmin kafka,
        KafkaHealthView health,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (!health.Partitions.Any(partition => partition.IsUnderReplicated))
            return null;
        try
        {
            var catchUp = ReplicaCatchUp.Of(health.Partitions, await kafka.DescribeLogDirsAsync(cancellationToken));
            var hasProgressed = catchUp.CopiedBytes != _copiedBytes;
            (_copiedBytes, _remainingText) = (catchUp.CopiedBytes, _rate.Describe(catchUp.RemainingBytes, time));
            return hasProgressed ? _rate.Measure(catchUp.RemainingBytes, catchUp.Partitions, time) : null;
        }
        catch (ServerApiException)
        {
            // Without sizes, the number of in-sync replicas is the only measure of progress.
            _remainingText = "";
            return null;
        }
    }

    /// <returns>
    /// The wait with the progress of the replicas added to its text. Its fingerprint also changes when bytes were
    /// copied.
    /// </returns>
    public RollingRestartAction.Wait AddProgressTo(RollingRestartAction.Wait wait) =>
        wait with
        {
            Reason = wait.Progress.Length == 0 ? wait.Reason : $"{wait.Reason}; {wait.Progress}{_remainingText}",
            Progress = $"{wait.Progress} {_copiedBytes}",
        };
}
