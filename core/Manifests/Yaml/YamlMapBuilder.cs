namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Collects the entries of one object, including those of merge keys (<c>&lt;&lt;</c>). As in kubectl, entries apply in
/// the order in which they are written, and the first object of a merged list wins. Not thread-safe.
/// </summary>
internal sealed class YamlMapBuilder
{
    private readonly ImmutableArray<ManifestEntry>.Builder _entries = ImmutableArray.CreateBuilder<ManifestEntry>();

    /// <summary>
    /// Maps each key to the index of its entry and the line on which the object defines it. The line is 0 for a merged
    /// key.
    /// </summary>
    private readonly Dictionary<string, (int Index, int OwnLine)> _keys = new(StringComparer.Ordinal);

    /// <summary>Returns the line where the object already has the key, not counting merged entries.</summary>
    public int? LineOf(string key) =>
        _keys.TryGetValue(key, out var existing) && existing.OwnLine > 0 ? existing.OwnLine : null;

    public void Add(ManifestEntry entry) => Set(entry, entry.Position.Line);

    /// <summary>Merges an object or a list of objects.</summary>
    /// <returns>The object's own keys that the merge replaced, or null if the value cannot be merged.</returns>
    public List<string>? Merge(ManifestNode value)
    {
        var sources = value is ManifestNode.Sequence list ? list.Items : [value];
        var replaced = new List<string>();
        foreach (var source in sources.Reverse())
        {
            if (source is not ManifestNode.Map map)
                return null;
            foreach (var entry in map.Entries)
            {
                if (LineOf(entry.Key) is not null)
                    replaced.Add(entry.Key);
                Set(entry, 0);
            }
        }

        return replaced;
    }

    public ManifestNode.Map Build(TextPosition position) => new(position, _entries.ToImmutable());

    private void Set(ManifestEntry entry, int ownLine)
    {
        var index = _keys.TryGetValue(entry.Key, out var existing) ? existing.Index : _entries.Count;
        _keys[entry.Key] = (index, ownLine);
        if (index < _entries.Count)
            _entries[index] = entry;
        else
            _entries.Add(entry);
    }
}
