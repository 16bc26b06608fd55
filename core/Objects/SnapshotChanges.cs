using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Objects;

/// <summary>
/// Compares two versions of an immutable dictionary. If the steps between them were recorded, the cost depends only on
/// those steps. Otherwise all entries are compared, with the same result. Thread-safe.
/// </summary>
public static class SnapshotChanges
{
    /// <summary>A history starts again after this many keys, which limits its memory.</summary>
    private const int MaxRecordedKeys = 10_000;

    private static readonly ConditionalWeakTable<object, object> Steps = [];

    /// <param name="changed">Must include every key at which the two versions differ.</param>
    public static void Record<TKey, TValue>(
        IImmutableDictionary<TKey, TValue> previous,
        IImmutableDictionary<TKey, TValue> next,
        params TKey[] changed
    )
    {
        var last = (Step<TKey>)Steps.GetValue(previous, _ => new Step<TKey>(previous: null, keys: []));
        if (last.KeyCount + changed.Length <= MaxRecordedKeys)
            Steps.TryAdd(next, new Step<TKey>(last, changed));
    }

    /// <summary>Returns the entries that were added, removed or replaced by another instance, in any order.</summary>
    public static IEnumerable<(TKey Key, TValue? Before, TValue? After)> Between<TKey, TValue>(
        IImmutableDictionary<TKey, TValue> before,
        IImmutableDictionary<TKey, TValue> after
    )
        where TValue : class
    {
        if (ReferenceEquals(before, after))
            yield break;
        var keys = FindRecordedKeys<TKey>(before, after)
            ?? after.Keys.Concat(before.Keys.Where(key => !after.ContainsKey(key)));
        foreach (var key in keys)
        {
            before.TryGetValue(key, out var previous);
            after.TryGetValue(key, out var next);
            if (!ReferenceEquals(previous, next))
                yield return (key, previous, next);
        }
    }

    private static HashSet<TKey>? FindRecordedKeys<TKey>(object before, object after)
    {
        if (!Steps.TryGetValue(before, out var first) || !Steps.TryGetValue(after, out var last))
            return null;
        var keys = new HashSet<TKey>();
        for (var step = (Step<TKey>)last; step is not null; step = step.Previous)
        {
            if (step == first)
                return keys;
            keys.UnionWith(step.Keys);
        }
        return null;
    }

    private sealed class Step<TKey>(Step<TKey>? previous, TKey[] keys)
    {
        public Step<TKey>? Previous { get; } = previous;

        public TKey[] Keys { get; } = keys;

        public int KeyCount { get; } = keys.Length + (previous?.KeyCount ?? 0);
    }
}
