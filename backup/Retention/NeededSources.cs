namespace GitOpsKafka.Backup.Retention;

/// <summary>
/// Finds the catalogs and checkpoints that a new horizon must list. A damaged one stays as long as it may describe a
/// retained record, because readers could not report the loss without it.
/// </summary>
internal static class NeededSources
{
    /// <param name="first">The oldest checkpoint that the new horizon retains.</param>
    public static async Task<List<SegmentSource>> FindAsync(
        Timeline timeline,
        Checkpoint first,
        RetainedBlocks retained,
        PackLiveness liveness,
        CancellationToken cancellationToken
    )
    {
        var sources = timeline.Sources.Where(source => source.First < first.Sequence).ToList();
        var needed = sources.Where(source => source.Last >= first.Sequence).ToHashSet();
        var damaged = new HashSet<SegmentSource>();
        var index = 0;
        await foreach (var segment in timeline.ReadAsync(sources, onDamage: null, cancellationToken))
        {
            if (segment.First > sources[index].Last)
                index++;
            var live = await liveness.FindAsync(segment, retained, timeline.Log, cancellationToken);
            if (live is null)
                damaged.Add(sources[index]);
            else if (live.Count > 0)
                needed.Add(sources[index]);
        }

        if (!damaged.IsSubsetOf(needed))
            needed.UnionWith(await SelectUsedAsync(damaged, timeline, first, retained, cancellationToken));
        return sources.FindAll(needed.Contains);
    }

    /// <summary>Lists the retained blocks as a reader would, and returns the sources that affect the result.</summary>
    private static async Task<HashSet<SegmentSource>> SelectUsedAsync(
        HashSet<SegmentSource> damaged,
        Timeline timeline,
        Checkpoint first,
        RetainedBlocks retained,
        CancellationToken cancellationToken
    )
    {
        var used = new HashSet<SegmentSource>();
        var cursors = first
            .GetNextOffsets()
            .Select(end => new HistoryCursor(end.Key, retained.FloorOf(end.Key), end.Value, OnLoss));
        var sequences = new HistoryScan(timeline, first.Sequence, cursors)
            .ListAsync(cancellationToken)
            .Where(retained.Contains)
            .Select(block => block.PackKey)
            .Distinct()
            .Select(ObjectKeys.SequenceOfPack);
        await foreach (var sequence in sequences)
            used.UnionWith(damaged.Where(source => source.First <= sequence && sequence <= source.Last));
        return used;

        void OnLoss(LostRange loss) => used.UnionWith(damaged.Where(source => source.Last >= loss.History.Generation));
    }
}
