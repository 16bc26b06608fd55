using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Automation;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>Samples the load of a cluster, and requests a rebalance if it stays skewed. See decision 0010.</summary>
internal sealed class AutoRebalanceLoop(AutomationContext context, IKafkaAdminProvider kafka, TrafficHistory traffic)
    : AutomationLoop(AutomationFeature.Rebalancing, context)
{
    private static readonly TimeSpan MaxSamplePeriod = TimeSpan.FromMinutes(5);

    public override LoopSettings Settings { get; } =
        new("check the load of", ResourceKinds.Clusters) { Interval = WriteRates.MinSampleInterval };

    public override Task ReleaseAsync(WorkItem item)
    {
        traffic.Remove(item.Live.Uid);
        return base.ReleaseAsync(item);
    }

    protected override async Task<Advice?> AdviseAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, skew) = (item.Live, item.State<SkewTimer>());
        var policy = ReadableClusters.Read(live).Spec.Rebalance.Automatic!;
        if (!AutoRebalance.IsAtRest(live, item.Observed))
            skew.Set([], Context.Time);
        else if (traffic.IsSampleDue(live.Uid, SamplePeriodOf(policy)))
            skew.Set(await SampleAsync(item, policy, cancellationToken), Context.Time);
        if (skew.Advice is not { } advice)
            return null;

        var last = Context.Statuses.Get(live).LastRequested(AutomationFeature.Rebalancing);
        return advice with
        {
            Mode = policy.Mode,
            Delay = Advice.DescribeDelay(skew.Duration, policy.After),
            Obstacle = advice.Obstacle ?? AutoRebalance.FindObstacle(live, last?.Since, Context.Time.GetUtcNow()),
        };
    }

    /// <summary>The request would wait for a node that is down, and so prevent the drain of that node.</summary>
    protected override bool MustWithdraw(WorkItem item, KafkaOperation record)
    {
        var cluster = ReadableClusters.Read(item.Live);
        var facts = GateFacts.None.WithWindows(cluster, Context.Time.GetUtcNow());
        return cluster.Spec.Rebalance.Automatic is not { Mode: AutomationMode.Apply }
            || EffectGate.Decide(EffectClass.Disruptive, facts) is not null
            || NodeObjects.Of(cluster, item.Observed).Any(node => !node.IsUp);
    }

    /// <summary>The average covers at most half of the delay, so that one burst cannot cause a rebalance.</summary>
    private static TimeSpan SamplePeriodOf(AutoRebalancePolicy policy) =>
        TimeSpan.FromTicks(
            Math.Clamp(
                DurationText.Parse(policy.After).Ticks / (2 * TrafficHistory.Periods),
                WriteRates.MinSampleInterval.Ticks,
                MaxSamplePeriod.Ticks
            )
        );

    /// <returns>Empty if the load is even, or if it is incomplete or changing.</returns>
    /// <exception cref="ServerApiException">No broker responds.</exception>
    private async Task<ImmutableArray<Advice>> SampleAsync(
        WorkItem item,
        AutoRebalancePolicy policy,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(item.Resource);
        var view = await admin.DescribePlacementAsync(cancellationToken);
        var groups = await admin.DescribeGroupsAsync(new NameSelection(), cancellationToken);
        var offsets = await admin.ListOffsetsAsync(
            [.. view.Partitions.Select(placed => placed.Partition)],
            cancellationToken
        );
        traffic.Add(item.Live.Uid, new TrafficSample(PlacementReader.Read(view), offsets, groups));
        return view.IsMoving || PlacementReader.BrokersWithUnknownDisks(view).Any()
            ? []
            : AutoRebalance.Advise(policy, view with { Rates = traffic.RatesOf(item.Live.Uid) });
    }
}
