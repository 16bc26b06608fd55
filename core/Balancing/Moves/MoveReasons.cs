namespace GitOpsKafka.Core.Balancing.Moves;

/// <summary>
/// The human-readable reasons for moves. The figures describe the state before the plan, so that all moves for one
/// broker give the same reason.
/// </summary>
internal static class MoveReasons
{
    public static string Drained(MoveDraft draft, int broker) => Drained(draft.Index.BrokerIds[broker]);

    public static string Drained(int brokerId) => $"broker {brokerId} is drained";

    public static string NewRack(MoveDraft draft, int broker) =>
        draft.Index.Racks[draft.Index.Rack[broker]] is { } rack
            ? $"rack {rack} holds no replica"
            : "no broker without a rack holds a replica";

    public static string OverCapacity(MoveDraft draft, int broker) =>
        $"broker {draft.Index.BrokerIds[broker]} holds {ByteSize.Format(draft.Initial.Bytes[broker])}, but "
        + $"its limit is {ByteSize.Format(draft.Index.Capacity[broker]!.Value)}";

    public static string Replicas(MoveDraft draft, int from, int to)
    {
        string DescribeCount(int broker, int count, string verb) =>
            $"broker {draft.Index.BrokerIds[broker]} {verb} {count} of {draft.ReplicaCount} replicas, but its "
            + $"share is {draft.Shares[broker]:0.#}";
        var (deficit, surplus) = (
            draft.Shares[to] - draft.Initial.ReplicaCount(to),
            draft.Initial.ReplicaCount(from) - draft.Shares[from]
        );
        return Math.Max(deficit, surplus) < 1 ? DescribeCount(from, draft.Current.ReplicaCount(from), "would hold")
            : deficit >= surplus ? DescribeCount(to, draft.Initial.ReplicaCount(to), "holds")
            : DescribeCount(from, draft.Initial.ReplicaCount(from), "holds");
    }

    public static string TopicReplicas(MoveDraft draft, int topic, int broker)
    {
        var share = draft.TopicShare(topic, broker);
        var (before, current) = (
            draft.Initial.TopicReplicas(topic, broker),
            draft.Current.TopicReplicas(topic, broker)
        );
        return $"broker {draft.Index.BrokerIds[broker]} {(before >= current ? "holds" : "would hold")} "
            + $"{Math.Max(before, current)} replicas of topic {draft.Index.Topics[topic]}, but its share "
            + $"is {share:0.#}";
    }

    public static string Leaders(MoveDraft draft, int from, int to)
    {
        var share = draft.LeaderShare;
        var broker = draft.Initial.Leaders[to] <= share - 1 ? to : from;
        var (before, current) = (draft.Initial.Leaders[broker], draft.Current.Leaders[broker]);
        return Math.Abs(before - share) >= 1
            ? $"broker {draft.Index.BrokerIds[broker]} leads {before} of {draft.Index.Partitions.Length} "
                + $"partitions, but its share is {share:0.#}"
            : $"broker {draft.Index.BrokerIds[broker]} would lead {current} of "
                + $"{draft.Index.Partitions.Length} partitions, but its share is {share:0.#}";
    }

    public static string TopicLeaders(MoveDraft draft, int topic, int broker) =>
        $"broker {draft.Index.BrokerIds[broker]} would lead {draft.Current.TopicLeaders(topic, broker)} "
        + $"partitions of topic {draft.Index.Topics[topic]}, but its share is "
        + $"{draft.TopicLeaderShare(topic):0.#}";

    public static string Bytes(MoveDraft draft, int from, int to) =>
        DescribeImbalance(draft, from, to, LoadMeasure.Bytes(draft), draft.Initial.Bytes, "hold", ByteSize.Format);

    public static string Rate(MoveDraft draft, int from, int to) =>
        DescribeImbalance(draft, from, to, LoadMeasure.Rate(draft), draft.Initial.Rate, "serve", ByteSize.FormatRate);

    /// <summary>Describes the broker that is farther from its share.</summary>
    private static string DescribeImbalance(
        MoveDraft draft,
        int from,
        int to,
        LoadMeasure measure,
        long[] before,
        string verb,
        Func<double, string> format
    )
    {
        var (load, share) = (measure.Load, measure.Share);
        var broker = share(to) - load(to) > load(from) - share(from) ? to : from;
        var wasImbalanced = broker == to ? before[to] < share(to) : before[from] > share(from);
        return $"broker {draft.Index.BrokerIds[broker]} {(wasImbalanced ? verb + "s" : "would " + verb)} "
            + $"{format(wasImbalanced ? before[broker] : load(broker))}, but its share is "
            + $"{format(share(broker))}";
    }
}
