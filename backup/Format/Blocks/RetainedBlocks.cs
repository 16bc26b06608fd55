namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>Decides which blocks a <see cref="Horizon"/> retains. Readers and retention share it. Immutable.</summary>
internal sealed class RetainedBlocks(Horizon horizon)
{
    private readonly Dictionary<HistoryKey, long> _floors = horizon.Floors.ToDictionary(
        floor => new HistoryKey(floor.TopicId, floor.Partition, floor.Generation),
        floor => floor.Offset
    );

    // The keys of packs sort by their checkpoint, so a comparison avoids parsing a key for each block.
    private readonly string _firstPackKey = ObjectKeys.PacksOf(horizon.IsLost ? 1 : horizon.FirstCheckpoint);

    public bool Contains(BlockEntry block) => !IsOld(block.PackKey) || IsAboveFloor(block.History, block.EndOffset);

    /// <summary>Returns whether the checkpoint that added a pack has expired.</summary>
    public bool IsOld(string packKey) => string.CompareOrdinal(packKey, _firstPackKey) < 0;

    /// <summary>Returns the floor of a history, or 0 if it has none.</summary>
    public long FloorOf(HistoryKey history) => _floors.GetValueOrDefault(history);

    public bool IsAboveFloor(HistoryKey history, long endOffset) =>
        _floors.TryGetValue(history, out var floor) && endOffset > floor;
}
