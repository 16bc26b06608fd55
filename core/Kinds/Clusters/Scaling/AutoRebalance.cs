using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Scaling;

/// <summary>Decides whether the load of a cluster needs a rebalance, and whether one may start. Pure.</summary>
public static class AutoRebalance
{
    /// <summary>A rebalance is worth its cost only if it removes a quarter of a skew.</summary>
    private const double MaxRemainingExcess = 0.75;

    /// <summary>Returns whether all nodes are up and nothing moves replicas, so that the load is meaningful.</summary>
    public static bool IsAtRest(KubeObject live, ObservedState observed)
    {
        var cluster = ClusterLayout.AddTo(ReadableClusters.Read(live), observed);
        return ClusterRequest.Rebalance.PendingIn(live, observed) is []
            && ScalingRecord.Of(live) is null
            && cluster.Layout.Volumes.IsEmpty
            && NodeObjects.Of(cluster, observed).All(node => node.IsUp);
    }

    /// <returns>
    /// One entry for each measure that a rebalance would improve, or one that waits if there is no such measure. Empty
    /// if the load is within the threshold.
    /// </returns>
    public static ImmutableArray<Advice> Advise(AutoRebalancePolicy policy, KafkaPlacementView view)
    {
        var placement = PlacementReader.ReadCautiously(view);
        var threshold = BalanceTolerance.Uniform(policy.ThresholdPercent / 100.0, placement);
        var volumes = DirectoriesOf(view).ToDictionary(broker => broker.Key, broker => VolumeLoad.Of(broker.Value));
        var skews = Skew.OfBrokers(placement, threshold).Add(Skew.OfVolumes(volumes, threshold));
        if (skews.FirstOrDefault(skew => skew.ExceedsTolerance) is not { } first)
            return [];

        var plan = Balancer.Plan(placement, BalanceRequest.Rebalance, TargetOf(policy, placement));
        var volumePlans = PlanVolumes(policy, view);
        var volumesAfter = volumes.ToDictionary(
            broker => broker.Key,
            broker =>
                broker
                    .Value.Select(volume => volume.After(volumePlans.GetValueOrDefault(broker.Key)?.Moves ?? []))
                    .ToImmutableArray()
        );
        var improvable = skews
            .Zip(Skew.OfBrokers(placement.After(plan), threshold).Add(Skew.OfVolumes(volumesAfter, threshold)))
            .Where(skew => skew.First.ExceedsTolerance && skew.Second.Excess <= skew.First.Excess * MaxRemainingExcess)
            .Select(skew => skew.First)
            .ToList();
        if (improvable.Count == 0)
            return
            [
                Rebalance(
                    "partitions",
                    $"{first}",
                    "more partitions or more disk space, without which no move reduces the skew"
                ),
            ];

        var (cost, obstacle) = (DescribeCost(plan, [.. volumePlans.Values]), FindEmptyBroker(placement));
        return [.. improvable.Select(skew => Rebalance(skew.Measure, $"{skew} ({cost})", obstacle))];

        Advice Rebalance(string measure, string reason, string? waitingFor) =>
            new(ClusterRequest.Rebalance, BalanceRequest.Rebalance, $"rebalance the {measure}", reason, policy.Mode)
            {
                Obstacle = waitingFor,
            };
    }

    /// <returns>What any automatic rebalance must wait for, as a phrase that follows "waiting for", or null.</returns>
    public static string? FindObstacle(KubeObject live, DateTimeOffset? lastRequest, DateTimeOffset now)
    {
        var cluster = ReadableClusters.Read(live);
        var interval = cluster.Spec.Rebalance.Automatic!.MinInterval;
        if (!live.IsConditionTrue("Ready") || live.IsCondition("PartitionsHealthy", "False"))
            return "the cluster to be ready, with all replicas in sync";
        if (now - lastRequest < DurationText.Parse(interval))
            return $"{interval} to pass since the last rebalance";
        if (cluster.Objectives() is { Pause: not null } && live.IsCondition(SlaCheck.Type, "False"))
            return "the error budget to recover";
        return EffectGate.Decide(EffectClass.Disruptive, GateFacts.None.WithWindows(cluster, now))?.WaitingFor;
    }

    /// <summary>A rebalance tolerates only half of the threshold, so that its result does not cause the next one.</summary>
    internal static BalanceTolerance TargetOf(AutoRebalancePolicy policy, Placement placement) =>
        BalanceTolerance.Uniform(policy.ThresholdPercent / 200.0, placement);

    /// <summary>Returns the moves within each broker that has any.</summary>
    internal static ImmutableSortedDictionary<int, LogDirPlan> PlanVolumes(
        AutoRebalancePolicy policy,
        KafkaPlacementView view
    )
    {
        var target = TargetOf(policy, PlacementReader.ReadCautiously(view));
        return DirectoriesOf(view)
            .Select(broker => KeyValuePair.Create(broker.Key, LogDirPlanner.Balance(broker.Value, target)))
            .Where(broker => !broker.Value.IsEmpty)
            .ToImmutableSortedDictionary();
    }

    private static IEnumerable<KeyValuePair<int, ImmutableArray<LogDirContents>>> DirectoriesOf(
        KafkaPlacementView view
    ) =>
        from broker in view.LogDirs
        let known = broker.Value as Observed<ImmutableArray<LogDirContents>>.Known
        where known?.Value.Length > 1
        select KeyValuePair.Create(broker.Key, known!.Value);

    /// <summary>A user has probably drained a nearly empty broker. Kafka still puts new partitions on it.</summary>
    private static string? FindEmptyBroker(Placement placement)
    {
        var loads = BrokerLoad.Of(Balancer.WithoutCanary(placement));
        var minimum = loads.Average(load => load.Replicas) / 4;
        return loads.FirstOrDefault(load => load.Replicas < minimum) is { } empty
            ? $"you to remove the nearly empty broker {empty.Broker.Id}, or to fill it with gitopskafka rebalance apply"
            : null;
    }

    private static string DescribeCost(MovePlan plan, List<LogDirPlan> volumes)
    {
        var replicas = plan.Replicas + volumes.Sum(volume => volume.Moves.Length);
        var bytes = plan.Bytes + volumes.Sum(volume => volume.Bytes);
        var leaders = Print.Count(plan.Moves.Count(move => move.From[0] != move.To[0]), "leader");
        return replicas == 0
            ? $"{leaders} to change"
            : $"{Print.Count(replicas, "replica")} with {ByteSize.Format(bytes)} to copy, and {leaders} to change";
    }
}
