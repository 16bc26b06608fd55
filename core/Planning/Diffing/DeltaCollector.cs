namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Collects deltas during a recursive comparison. Each delta is added with at most the last step of its path, and each
/// level prepends its own step as the recursion returns. Paths therefore cost nothing while nothing differs. This is a
/// mutable struct, so pass it by reference. Not thread-safe.
/// </summary>
internal struct DeltaCollector
{
    private List<FieldDelta>? _deltas;

    public readonly int Count => _deltas?.Count ?? 0;

    public void Add(JsonElement before, JsonElement after, string step = "") =>
        (_deltas ??= []).Add(new FieldDelta(step, NullIfMissing(before), NullIfMissing(after)));

    /// <summary>Prepends the step to the path of every delta from the given index on.</summary>
    public readonly void Prefix(int startIndex, string step)
    {
        for (var i = startIndex; i < Count; i++)
            _deltas![i] = _deltas[i] with { Path = step + _deltas[i].Path };
    }

    /// <summary>Removes the deltas from the given index on whose displayed path matches the predicate.</summary>
    public readonly void RemoveWhere(int startIndex, Func<string, bool> shouldRemove)
    {
        for (var i = Count - 1; i >= startIndex; i--)
        {
            if (shouldRemove(PathText.Complete(_deltas![i].Path)))
                _deltas.RemoveAt(i);
        }
    }

    /// <summary>Returns the first delta of each path, sorted by path (ordinal).</summary>
    public readonly ImmutableArray<FieldDelta> SortedByPath() =>
        _deltas is null
            ? []
            :
            [
                .. _deltas
                    .Select(delta => delta with { Path = PathText.Complete(delta.Path) })
                    .DistinctBy(delta => delta.Path)
                    .OrderBy(delta => delta.Path, StringComparer.Ordinal),
            ];

    private static JsonElement? NullIfMissing(JsonElement value) => value.IsMissing() ? null : value;
}
