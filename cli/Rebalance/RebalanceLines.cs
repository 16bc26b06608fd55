using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>
/// Formats a rebalance plan as text: the load of each broker before and after, followed by each move and its reason.
/// Pure.
/// </summary>
internal static class RebalanceLines
{
    public static IEnumerable<StyledLine> Of(Placement placement, MovePlan plan)
    {
        var (before, after) = (BrokerLoad.Of(placement), BrokerLoad.Of(placement.After(plan)));
        var rows = before.Zip(after, Row).ToList();
        return new TextTable("Broker", "Rack", "Replicas", "Leaders", "Size")
            .Lines(rows)
            .Concat(
                plan.IsEmpty
                    ? []
                    : plan
                        .Moves.Select(move => StyledLine.Of((move.ToString(), Tone.Plain)))
                        .Prepend(StyledLine.Plain(""))
            );
    }

    /// <summary>Summarizes in one line how many replicas and bytes the plan copies.</summary>
    public static string Summary(MovePlan plan)
    {
        if (plan.IsEmpty)
            return plan.Blocked.IsEmpty
                ? "no replicas need to move"
                : $"no replicas can move: blocked by {Print.Count(plan.Blocked.Length, "topic")}";
        var reordered = plan.Moves.Count(move => move.Added.IsEmpty);
        var copySummary =
            plan.Replicas == 0
                ? "nothing to copy"
                : $"{Print.Count(plan.Replicas, "replica")} to copy, {ByteSize.Format(plan.Bytes)}";
        return reordered == 0
            ? copySummary
            : $"{copySummary}; {Print.Count(reordered, "partition")} with a new leader or replica order";
    }

    private static ImmutableArray<StyledText> Row(BrokerLoad before, BrokerLoad after) =>
        [
            $"{before.Broker.Id}",
            before.Broker.Rack ?? "-",
            BeforeAndAfter(before.Replicas, after.Replicas, count => $"{count}"),
            BeforeAndAfter(before.Leaders, after.Leaders, count => $"{count}"),
            BeforeAndAfter(before.Bytes, after.Bytes, bytes => ByteSize.Format(bytes)),
        ];

    private static StyledText BeforeAndAfter<T>(T before, T after, Func<T, string> format)
        where T : IEquatable<T> =>
        before.Equals(after)
            ? new StyledText(format(before), Tone.Plain)
            : new StyledText($"{format(before)} → {format(after)}", Tone.Warning);
}
