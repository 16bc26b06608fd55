using System.ComponentModel;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// The purpose of a move plan. A request with no brokers to drain or fill rebalances all brokers. Immutable.
/// </summary>
/// <param name="Drain">
/// The brokers that must hold no replicas afterward (scale-in). Only their replicas move, plus those that a hard goal
/// requires.
/// </param>
/// <param name="Fill">
/// The brokers that receive their share of replicas (scale-out). Other brokers receive only replicas that must leave a
/// drained broker.
/// </param>
public sealed record BalanceRequest(
    [property: Description("The IDs of the brokers that must hold no replicas afterward.")]
        ImmutableSortedSet<int> Drain,
    [property: Description("The IDs of the brokers that receive their share. If both lists are empty, all do.")]
        ImmutableSortedSet<int> Fill
)
{
    private const string All = "all";

    public static BalanceRequest Rebalance { get; } = new([], []);

    [JsonIgnore]
    public bool IsRebalance => Drain.IsEmpty && Fill.IsEmpty;

    /// <summary>Parses <c>all</c>, <c>drain=3</c>, <c>fill=4,5</c> or <c>drain=3;fill=4,5</c>.</summary>
    /// <returns>Null if the text has none of these forms.</returns>
    public static BalanceRequest? Parse(string text)
    {
        if (text == All)
            return Rebalance;
        var request = Rebalance;
        foreach (var part in text.Split(';'))
        {
            switch (part.Split('='))
            {
                case ["drain", var brokers] when request.Drain.IsEmpty && ParseIds(brokers) is { } drain:
                    request = request with { Drain = drain };
                    break;
                case ["fill", var brokers] when request.Fill.IsEmpty && ParseIds(brokers) is { } fill:
                    request = request with { Fill = fill };
                    break;
                default:
                    return null;
            }
        }

        return request;
    }

    /// <summary>Formats the request in the syntax that <see cref="Parse"/> accepts.</summary>
    public override string ToString() =>
        IsRebalance
            ? All
            : string.Join(
                ';',
                new[] { ("drain", Drain), ("fill", Fill) }
                    .Where(part => !part.Item2.IsEmpty)
                    .Select(part => $"{part.Item1}={string.Join(',', part.Item2)}")
            );

    private static ImmutableSortedSet<int>? ParseIds(string text)
    {
        var ids = text.Split(',')
            .Select(token => int.TryParse(token, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : -1)
            .ToImmutableSortedSet();
        return ids.Contains(-1) ? null : ids;
    }
}
