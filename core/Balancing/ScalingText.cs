using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Balancing;

/// <summary>Describes replica moves between brokers, each in one line. Pure.</summary>
public static class ScalingText
{
    /// <summary>The maximum number of brokers to list by id. More brokers are only counted.</summary>
    private const int MaxNames = 5;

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

    internal static string DescribeSize(MovePlan plan) => plan.Bytes > 0 ? $" ({ByteSize.Format(plan.Bytes)})" : "";

    internal static string DescribeDirection(BalanceRequest request) =>
        !request.Drain.IsEmpty ? $"off {DescribeBrokers(request.Drain)}"
        : request.IsRebalance ? "between brokers"
        : $"onto {DescribeBrokers(request.Fill)}";
}
