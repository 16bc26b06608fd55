using GitOpsKafka.Clients.Kafka.Moving;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>Gives a replaced broker the rate of its <see cref="ReplacementThrottle"/>, which it accepts only while it runs.</summary>
internal sealed class ReplacementThrottleLoop(IKafkaAdminProvider kafka, ILogger<ReplacementThrottleLoop> logger)
    : ControlLoop
{
    public override LoopSettings Settings { get; } =
        new("limit the replaced brokers of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(10) };

    /// <returns>Null if the cluster has no limit for replaced brokers.</returns>
    public static long? LimitOf(KubeObject live) =>
        live.At("spec", "rebalance", "replacementBytesPerSecond") is not null && ReadableClusters.Contains(live)
            ? MoveThrottle.ReplacementLimit(ReadableClusters.Read(live).Spec.Rebalance)
            : null;

    public override bool Selects(KubeObject live, ObservedState observed) =>
        !live.IsTerminating && LimitOf(live) is not null;

    public override async Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var admin = kafka.For(item.Resource);
        var throttle = new ReplicaThrottle(admin);
        try
        {
            // The replicas and the rates of a reassignment belong to its mover.
            if (
                !await throttle.IsSetAsync(cancellationToken)
                || await admin.DescribePlacementAsync(cancellationToken) is not { IsMoving: false } view
            )
                return LoopResult.Done;
            var replaced = await ReplacementThrottle.FindCatchingUpAsync(admin, view, cancellationToken);
            await throttle.SetRatesAsync(LimitOf(item.Live)!.Value, replaced.Contains, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            logger.ThrottleQueryFailed(failure, item.Resource);
        }

        return LoopResult.Done;
    }
}
