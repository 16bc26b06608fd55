using System.Collections.Immutable;
using GitOpsKafka.Platform.Balancing;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Scaling;

/// <summary>Describes replica moves between brokers, each in one line. Pure.</summary>
public static class ScalingText
{
    /// <summary>The maximum number of brokers to list by id. More brokers are only counted.</summary>
    private const int MaxNames = 5;

    /// <summary>Returns text such as <c>move 12 replicas off brokers 3, 4 to brokers 0, 1, 2 (1.2 GiB)</c>.</summary>
    public static string Of(ClusterEffect.MovePartitions effect)
    {
        var (request, plan) = (effect.Request, effect.Plan);
        var isDrain = !request.Drain.IsEmpty;
        if (plan is null)
            return isDrain ? $"move any replicas on {DescribeBrokers(request.Drain)} to the other brokers"
                : request.IsRebalance ? "rebalance replicas between brokers"
                : $"rebalance replicas onto {DescribeBrokers(request.Fill)}";
        if (plan.Replicas == 0)
            return $"move nothing {DescribeDirection(request)}";
        var moves = $"move {Print.Count(plan.Replicas, "replica")}";
        var counterparts =
            isDrain ? $" to {DescribeBrokers(plan.Moves.SelectMany(move => move.Added))}"
            : request.IsRebalance ? ""
            : $" from {DescribeBrokers(plan.Moves.SelectMany(move => move.Removed))}";
        return $"{moves} {DescribeDirection(request)}{counterparts}{DescribeSize(plan)}";
    }

    /// <summary>
    /// Returns text such as <c>change replication factor of topic orders.v1: 1 → 3, copy 12 replicas to brokers 0, 1, 2
    /// (1.2 GiB)</c>.
    /// </summary>
    public static string Of(TopicEffect.ChangeReplication effect) =>
        $"change replication factor of topic {effect.Topic}: {effect.From} → {effect.To}"
        + effect.Plan switch
        {
            { Replicas: > 0 } plan => $", copy {Print.Count(plan.Replicas, "replica")} to "
                + $"{DescribeBrokers(plan.Moves.SelectMany(move => move.Added))}{DescribeSize(plan)}",
            { IsEmpty: false } plan =>
                $", drop {Print.Count(plan.Moves.Sum(move => move.Removed.Length), "replica")} on "
                    + $"{DescribeBrokers(plan.Moves.SelectMany(move => move.Removed))}",
            { Blocked: [var blocked, ..] } => $", waiting: {blocked.Reason}",
            _ => "",
        };

    /// <summary>Describes moves that have started, such as <c>move partitions off brokers 3, 4</c>.</summary>
    public static string DescribeStep(BalanceRequest request) => $"move partitions {DescribeDirection(request)}";

    /// <summary>
    /// Describes a replication change that has started, such as <c>change replication factor of topic orders.v1 to
    /// 3</c>.
    /// </summary>
    public static string DescribeStep(string topic, int factor) =>
        $"change replication factor of topic {topic} to {factor}";

    /// <summary>Returns text such as <c>broker 3</c>, <c>brokers 3, 4</c> or <c>17 brokers</c>.</summary>
    public static string DescribeBrokers(IEnumerable<int> brokers)
    {
        var ids = brokers.ToImmutableSortedSet();
        return ids.Count > MaxNames
            ? Print.Count(ids.Count, "broker")
            : $"{(ids.Count == 1 ? "broker" : "brokers")} {string.Join(", ", ids)}";
    }

    private static string DescribeSize(MovePlan plan) => plan.Bytes > 0 ? $" ({ByteSize.Format(plan.Bytes)})" : "";

    private static string DescribeDirection(BalanceRequest request) =>
        !request.Drain.IsEmpty ? $"off {DescribeBrokers(request.Drain)}"
        : request.IsRebalance ? "between brokers"
        : $"onto {DescribeBrokers(request.Fill)}";
}
