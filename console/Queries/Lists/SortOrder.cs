namespace GitOpsKafka.Queries.Lists;

/// <summary>The order of a list, written as <c>name</c> or, if descending, as <c>-name</c>. Immutable.</summary>
public sealed record SortOrder(string Column, bool IsDescending = false)
{
    public static SortOrder Parse(string text) =>
        text.StartsWith('-') ? new SortOrder(text[1..], IsDescending: true) : new SortOrder(text);

    /// <summary>
    /// Sorts the items by the key of this column. Those whose key is unknown come last in both directions, and equal
    /// items keep their order.
    /// </summary>
    /// <param name="keys">The sort key of each column of the list.</param>
    /// <exception cref="InvalidQueryException">The list has no such column.</exception>
    public List<T> Apply<T>(IEnumerable<T> items, Dictionary<string, Func<T, IComparable?>> keys)
    {
        if (!keys.TryGetValue(Column, out var key))
            throw new InvalidQueryException(
                $"sort: this list has no column \"{Column}\". Use one of: {string.Join(", ", keys.Keys)}."
            );
        var keyed = items.Select(item => (Item: item, Key: key(item))).OrderBy(entry => entry.Key is null);
        var sorted = IsDescending ? keyed.ThenByDescending(entry => entry.Key) : keyed.ThenBy(entry => entry.Key);
        return [.. sorted.Select(entry => entry.Item)];
    }

    public override string ToString() => IsDescending ? $"-{Column}" : Column;
}
