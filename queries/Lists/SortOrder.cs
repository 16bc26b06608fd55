namespace GitOpsKafka.Queries.Lists;

/// <summary>The order of a list, written as <c>name</c> or, if descending, as <c>-name</c>. Immutable.</summary>
public sealed record SortOrder(string Column, bool IsDescending = false)
{
    public static SortOrder Parse(string text) =>
        text.StartsWith('-') ? new SortOrder(text[1..], IsDescending: true) : new SortOrder(text);

    /// <summary>Sorts the items by a key in the direction of this order. Equal items keep their order.</summary>
    public IOrderedEnumerable<T> Apply<T, TKey>(IEnumerable<T> items, Func<T, TKey> key) =>
        IsDescending ? items.OrderByDescending(key) : items.OrderBy(key);

    /// <summary>Creates the error for a column that the list does not have.</summary>
    public InvalidQueryException UnknownColumn(params IEnumerable<string> columns) =>
        new($"sort: this list has no column \"{Column}\". Use one of: {string.Join(", ", columns)}.");

    public override string ToString() => IsDescending ? $"-{Column}" : Column;
}
