using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Resources;

internal static class SortExtensions
{
    /// <summary>Sorts the items by a key. Those whose key is unknown come last in both directions.</summary>
    public static List<T> WithUnknownLast<T>(this SortOrder order, IEnumerable<T> items, Func<T, IComparable?> key)
    {
        var keyed = items.Select(item => (Item: item, Key: key(item))).ToList();
        var known = order.Apply(keyed.Where(entry => entry.Key is not null), entry => entry.Key);
        return [.. known.Concat(keyed.Where(entry => entry.Key is null)).Select(entry => entry.Item)];
    }
}
