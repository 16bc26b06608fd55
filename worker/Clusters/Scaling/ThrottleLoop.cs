using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Healing;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Removes replication throttles that outlived their reassignments, for example because the worker was killed or
/// stopped while replicas were moving. It checks the clusters of this worker every five minutes, except those that
/// are scaling.
/// </summary>
internal sealed class ThrottleLoop(IKafkaAdminProvider kafka, ILogger<ThrottleLoop> logger) : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("check the throttle of", ResourceKinds.Clusters) { Interval = TimeSpan.FromMinutes(5) };

    public override bool Selects(KubeObject live, ObservedState observed) => !live.IsTerminating && !IsScaling(live);

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var last = item.State<LastCheck>();
        var limitsReplacements = ReplacementThrottleLoop.LimitOf(item.Live) is not null;
        last.WasIdle = await CheckThrottleAsync(item.Resource, limitsReplacements, last.WasIdle, cancellationToken);
        return LoopResult.Done;
    }

    /// <summary>
    /// Returns whether a scaling operation is moving data, in which case that operation removes the throttle. A stalled
    /// operation does not count, such as one with a topic that no longer fits the remaining brokers.
    /// </summary>
    private static bool IsScaling(KubeObject cluster) =>
        ScalingRecord.Of(cluster) is not null && !cluster.IsConditionTrue("Stalled");

    /// <summary>
    /// Removes the throttle if it was idle in two consecutive checks. One check is not enough, because nothing moves
    /// for a moment between two batches.
    /// </summary>
    /// <param name="limitsReplacements">Whether the throttle stays while a replaced broker catches up.</param>
    /// <returns>Whether a throttle remains set while no reassignment is in progress.</returns>
    private async Task<bool> CheckThrottleAsync(
        ResourceKey cluster,
        bool limitsReplacements,
        bool wasIdle,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(cluster);
        var throttle = new ReplicaThrottle(admin);
        try
        {
            if (!await throttle.IsAnySetAsync(cancellationToken))
                return false;
            var view = await admin.DescribePlacementAsync(cancellationToken);
            if (view.IsMoving)
                return false;
            if (
                limitsReplacements
                && (await ReplacementThrottle.FindCatchingUpAsync(admin, view, cancellationToken)).Count > 0
            )
                return false;
            if (!wasIdle)
                return true;
            await throttle.RemoveAsync(MoveThrottle.TopicsOf(view), cancellationToken);
            await throttle.SetLogDirRateAsync(bytesPerSecond: null, cancellationToken);
            logger.ThrottleRemoved(cluster);
            return false;
        }
        catch (ServerApiException failure)
        {
            logger.ThrottleQueryFailed(failure, cluster);
            return wasIdle;
        }
    }

    private sealed class LastCheck
    {
        public bool WasIdle { get; set; }
    }
}
