using GitOpsKafka.Core.Balancing;
using static GitOpsKafka.Core.Balancing.ScalingText;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Describes the replica moves and restarts of a cluster, each in one line. Pure.</summary>
internal static class ClusterEffectText
{
    /// <summary>The limit in characters.</summary>
    private const int MaxReasonsLength = 90;

    /// <summary>The length of "restart … and 999 more because of … and 99 more".</summary>
    private const int FixedRestartLength = 48;

    /// <summary>Returns text such as <c>move 12 replicas off brokers 3, 4 to brokers 0, 1, 2 (1.2 GiB)</c>.</summary>
    public static string Of(ClusterEffect.MovePartitions effect)
    {
        var (request, plan) = (effect.Request, effect.Plan);
        var isDrain = !request.Drain.IsEmpty;
        if (plan is null)
            return isDrain ? $"move any replicas on {DescribeBrokers(request.Drain)} to the other brokers"
                : request.IsRebalance ? "rebalance replicas between brokers"
                : $"rebalance replicas onto {DescribeBrokers(request.Fill)}";
        if (plan.Replicas == 0 && effect.VolumePlans is { IsEmpty: false } volumes)
            return $"move {Print.Count(volumes.Values.Sum(volume => volume.Remaining.Count()), "replica")} between volumes";
        if (plan.Replicas == 0 && request.IsRebalance && !plan.IsEmpty)
            return $"change the preferred leaders of {Print.Count(plan.Moves.Length, "partition")}";
        if (plan.Replicas == 0 && effect.IsDraining)
            return $"move the last replicas {DescribeDirection(request)}, which Kafka has begun";
        if (plan.Replicas == 0)
            return $"move nothing {DescribeDirection(request)}";
        var moves = $"move {(effect.IsEstimate ? "about " : "")}{Print.Count(plan.Replicas, "replica")}";
        var counterparts =
            isDrain ? $" to {DescribeBrokers(plan.Moves.SelectMany(move => move.Added))}"
            : request.IsRebalance ? ""
            : $" from {DescribeBrokers(plan.Moves.SelectMany(move => move.Removed))}";
        var racks = effect.AssumedRacks.Select(broker => $"broker {broker.Key} starts in rack {broker.Value}");
        var condition = effect.AssumedRacks.IsEmpty ? "" : $", if {string.Join(" and ", racks)}";
        var later = effect.Scaling is { RebalancesAfterDrain: true } scaling
            ? $", and then rebalance onto {DescribeBrokers(scaling.Joining)}"
            : "";
        return $"{moves} {DescribeDirection(request)}{counterparts}{DescribeSize(plan)}{condition}{later}";
    }

    /// <summary>Names the bytes, the time and the restarts. The brokers copy concurrently.</summary>
    public static string Of(ClusterEffect.RetireVolumes effect)
    {
        if (effect.Pods.IsEmpty)
            return $"retire {effect.DescribeVolumes()}, which no node uses";
        var sizes = effect.Brokers.Select(broker => broker.Plan?.Bytes).ToList();
        var move = sizes.Count == 0 ? "" : "move the replicas to the other volumes, ";
        if (!sizes.Contains(null) && sizes.Sum() is > 0 and long bytes)
        {
            var time = effect.BytesPerSecond is { } rate
                ? $"in about {TimeSpan.FromSeconds((sizes.Max()!.Value / rate) + 1)} at {ByteSize.Format(rate)}/s"
                : "without a throttle";
            move = $"move {ByteSize.Format(bytes)} to the other volumes {time}, ";
        }

        var restarts = Print.Count(effect.CountRestarts(), "further restart");
        var reclaim = effect.ReclaimPolicy == ReclaimPolicy.Delete ? "delete" : "keep";
        return $"retire {effect.DescribeVolumes()}: {move}perform up to {restarts}, and {reclaim} the empty PVCs";
    }

    /// <summary>Describes a restart, and only counts the pods and reasons that do not fit.</summary>
    public static string Abridge(ClusterEffect.RestartNodes restart, int maxLength)
    {
        var reasons = JoinWithin(restart.Reasons, MaxReasonsLength);
        var pods = JoinWithin(restart.Pods, maxLength - FixedRestartLength - reasons.Length);
        return new ClusterEffect.RestartNodes([pods], [reasons]).Describe();
    }

    /// <summary>Joins as many names as fit, and at least one.</summary>
    private static string JoinWithin(ImmutableArray<string> names, int maxLength)
    {
        var fitting = names.TakeWhile((name, index) => (maxLength -= name.Length + 2) >= 0 || index == 0).Count();
        return Print.List(names, fitting);
    }
}
