namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Finds the packs of a segment that have a retained block. Topics with long retention keep old catalogs for years, so
/// it remembers one retained block of each pack, and reads a catalog's entries again only when such a block has
/// expired. Horizons must only advance. Not thread-safe.
/// </summary>
internal sealed class PackLiveness
{
    private readonly Dictionary<string, Evidence> _byCatalog = [];

    /// <summary>Returns the keys of the packs that must be kept, or null if damage hides which those are.</summary>
    public async Task<HashSet<string>?> FindAsync(
        Segment segment,
        RetainedBlocks retained,
        DamageLog log,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return segment.Loss is null ? await FindAsync(segment, retained, cancellationToken) : null;
        }
        catch (BackupException error) when (Damage.Of(error) is not null)
        {
            log.Add(error);
            return null;
        }
    }

    private async Task<HashSet<string>> FindAsync(
        Segment segment,
        RetainedBlocks retained,
        CancellationToken cancellationToken
    )
    {
        var keys = segment.Packs.Select(pack => pack.Key).ToList();
        if (!keys.Exists(retained.IsOld))
            return [.. keys];
        if (_byCatalog.TryGetValue(segment.Key, out var known) && known.HoldsFor(retained))
            return [.. keys.Where((_, index) => known.IsLive[index])];

        var live = new HashSet<string>();
        var witnesses = new Dictionary<HistoryKey, long>();
        await foreach (var block in segment.ReadEntriesAsync(cancellationToken))
        {
            // A history's blocks ascend, so its first witness is also the first to expire.
            if (retained.Contains(block) && live.Add(block.PackKey))
                witnesses.TryAdd(block.History, block.EndOffset);
        }

        // Without a catalog, readers need the index of each pack, and an expired pack would look lost.
        if (!segment.IsCatalog)
            return live.Count > 0 ? [.. keys] : [];
        if (keys.TrueForAll(retained.IsOld))
            _byCatalog[segment.Key] = new Evidence([.. keys.Select(live.Contains)], [.. witnesses]);
        return live;
    }

    /// <summary>Drops what is known about all other catalogs.</summary>
    public void Keep(IEnumerable<string> catalogKeys)
    {
        foreach (var key in _byCatalog.Keys.Except(catalogKeys).ToList())
            _byCatalog.Remove(key);
    }

    private sealed record Evidence(bool[] IsLive, KeyValuePair<HistoryKey, long>[] Witnesses)
    {
        public bool HoldsFor(RetainedBlocks retained) =>
            Witnesses.All(witness => retained.IsAboveFloor(witness.Key, witness.Value));
    }
}
