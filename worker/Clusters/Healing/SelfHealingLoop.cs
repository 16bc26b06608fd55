using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Automation;

namespace GitOpsKafka.Worker.Clusters.Healing;

/// <summary>Requests the replacement of lost nodes, and moves replicas off and onto brokers that stay down.</summary>
internal sealed class SelfHealingLoop(AutomationContext context, FailureObserver observer)
    : AutomationLoop(AutomationFeature.SelfHealing, context)
{
    /// <summary>If the new disk of a node fails this soon, the disks are probably not the cause.</summary>
    private static readonly TimeSpan MinReplacementInterval = TimeSpan.FromHours(1);

    public override LoopSettings Settings { get; } =
        new("check the nodes of", ResourceKinds.Clusters) { Interval = TimeSpan.FromSeconds(10) };

    protected override async Task<Advice?> AdviseAsync(WorkItem item, CancellationToken cancellationToken)
    {
        var (live, observed, timers) = (item.Live, item.Observed, item.State<NodeTimers>());
        var cluster = ReadableClusters.Read(live);
        var nodes = NodeObjects.Of(cluster, observed);
        timers.Up.Keep(nodes.Where(node => node.IsUp), Context.Time);
        timers.Down.Keep(nodes.Where(node => !node.IsUp), Context.Time);
        if (nodes.All(node => node.IsUp) && !live.IsCondition("DiskHealthy", "False"))
        {
            timers.Lost.Keep([], Context.Time);
            return Refill(live, nodes, timers);
        }

        var health = await Context.Reader.ObserveHealthAsync(cluster, item.Observed, cancellationToken);
        var failures = await observer.ObserveAsync(live, observed, health, cancellationToken);
        timers.Lost.Keep(
            failures.Where(failure => failure.Loss is not null).Select(failure => failure.Node),
            Context.Time
        );
        if (failures.IsEmpty)
            return Refill(live, nodes, timers);

        var delay = DurationText.Parse(cluster.Spec.SelfHealing!.ReplaceAfter);
        failures =
        [
            .. failures.Select(failure =>
                timers.Remounts.Apply(WithHistory(failure, live, timers), delay, Context.Time)
            ),
        ];
        if (failures.Any(failure => failure.DownFor >= DurationText.Parse(cluster.Spec.SelfHealing.DrainAfter)))
            observed = await Context.Reader.WithPlacementIfKnownAsync(
                observed,
                cluster.Key,
                rates: null,
                cancellationToken
            );
        return new HealingDecision(live, observed, health, failures).Next();
    }

    /// <summary>A replacement is not withdrawn here, because only its step knows whether it has begun.</summary>
    protected override bool MustWithdraw(WorkItem item, KafkaOperation record)
    {
        if (record.Moves is not { } moves)
            return false;
        var cluster = ReadableClusters.Read(item.Live);
        return cluster.Spec.SelfHealing is not { Mode: AutomationMode.Apply }
            || !cluster.BrokerIds().IsSupersetOf(moves.Drain.Union(moves.Fill))
            || NodeObjects
                .Of(cluster, item.Observed)
                .Any(node =>
                    node.IsUp
                        ? moves.Drain.Contains(node.Id)
                        : moves.Drain.IsEmpty && node is { IsBroker: true, Pod.IsFailing: true }
                );
    }

    private NodeFailure WithHistory(NodeFailure failure, KubeObject live, NodeTimers timers)
    {
        var last = Context.Statuses.Get(live).LastRequested(AutomationFeature.SelfHealing);
        var isNewDisk = failure.Node.Pvcs.Any(pvc =>
            pvc.At("metadata", "creationTimestamp")?.GetDateTimeOffset() >= last?.Since
        );
        var failedAgain =
            isNewDisk
            && failure.Node.Pod?.NodeName is not null
            && Context.Time.GetUtcNow() - last!.Since < MinReplacementInterval;
        return failure with
        {
            DownFor = timers.Down.ElapsedFor(failure.Node, Context.Time),
            LostFor = timers.Lost.ElapsedFor(failure.Node, Context.Time),
            Doubt = failure.Doubt ?? (failedAgain ? "an hour to pass since the last replacement" : null),
        };
    }

    private Advice? Refill(KubeObject live, ImmutableArray<NodeObjects> nodes, NodeTimers timers)
    {
        var cluster = ReadableClusters.Read(live);
        var drained = cluster.BrokerIds().Intersect(Context.Statuses.Get(live).DrainedBrokers ?? []);
        if (nodes.FirstOrDefault(node => drained.Contains(node.Id)) is not { } broker)
            return null;
        var policy = cluster.Spec.SelfHealing!;
        return new Advice(
            ClusterRequest.Rebalance,
            new BalanceRequest([], [broker.Id]),
            $"fill {broker.Name}",
            $"{broker.Name} has returned after its drain",
            policy.Mode
        )
        {
            Delay = Advice.DescribeDelay(timers.Up.ElapsedFor(broker, Context.Time), policy.DrainAfter),
        };
    }

    /// <summary>A worker that restarts begins each delay again, because it has missed what happened meanwhile.</summary>
    private sealed class NodeTimers
    {
        public StateTimer Up { get; } = new();

        public StateTimer Down { get; } = new();

        public StateTimer Lost { get; } = new();

        public RemountHistory Remounts { get; } = new();
    }

    /// <summary>Measures how long each node has been in one state without an interruption.</summary>
    private sealed class StateTimer
    {
        private Dictionary<int, long> _since = [];

        public void Keep(IEnumerable<NodeObjects> nodes, TimeProvider time) =>
            _since = nodes.ToDictionary(
                node => node.Id,
                node => _since.GetValueOrDefault(node.Id, time.GetTimestamp())
            );

        public TimeSpan ElapsedFor(NodeObjects node, TimeProvider time) =>
            _since.TryGetValue(node.Id, out var since) ? time.GetElapsedTime(since) : TimeSpan.Zero;
    }
}
