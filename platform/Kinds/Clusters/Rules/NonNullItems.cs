namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>
/// Maps the non-null items of a list. JSON can contain a null item, and rules may run before the structure is
/// validated.
/// </summary>
internal static class NonNullItems
{
    /// <param name="items">The list. Null counts as empty.</param>
    /// <param name="selector">Creates a result from the index and the item.</param>
    /// <returns>
    /// An array, because dozens of rules iterate over the same few listeners and volumes of each cluster.
    /// </returns>
    public static TResult[] Map<T, TResult>(IReadOnlyList<T>? items, Func<int, T, TResult> selector)
        where T : class
    {
        if (items is not { Count: > 0 })
            return [];
        var (results, count) = (new TResult[items.Count], 0);
        for (var index = 0; index < items.Count; index++)
        {
            if (items[index] is { } item)
                results[count++] = selector(index, item);
        }

        return count == results.Length ? results : results[..count];
    }
}
