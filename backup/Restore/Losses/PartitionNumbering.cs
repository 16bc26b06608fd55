namespace GitOpsKafka.Backup.Restore.Losses;

/// <summary>Numbers the restored records of a partition, without those of its known losses. Not thread-safe.</summary>
internal sealed class PartitionNumbering(PlannedTopic topic, PartitionState state, IEnumerable<PlannedLoss> losses)
{
    private readonly MissingRange[] _omitted =
    [
        .. losses.Select(loss => loss.Range).OrderBy(range => range.FromOffset),
    ];
    private long _records;

    /// <summary>Places the next block. Returns null if it is omitted, even if it has been repaired since.</summary>
    public PlannedBlock? Place(BlockEntry entry)
    {
        var first = Math.Max(entry.FirstOffset, state.LogStartOffset);
        if (_omitted.Length > 0 && first < entry.EndOffset && !WithoutOmitted(first, entry.EndOffset).Any())
            return null;
        var block = new PlannedBlock(topic, entry, _records, PlannedBlock.CountBefore(entry, state.LogStartOffset));
        _records = block.EndOrdinal;
        return block;
    }

    /// <summary>Places the parts of a range that are not among the known losses.</summary>
    public IEnumerable<PlannedLoss> Place(LostRange lost) =>
        WithoutOmitted(lost.FromOffset, lost.ToOffset)
            .Select(part => new MissingRange
            {
                Topic = topic.Name,
                Partition = state.Partition,
                FromOffset = part.From,
                ToOffset = part.To,
                Key = lost.Cause.Key,
            })
            .Select(range => new PlannedLoss(range, _records));

    private IEnumerable<(long From, long To)> WithoutOmitted(long from, long to)
    {
        foreach (var range in _omitted.TakeWhile(range => range.FromOffset < to))
        {
            if (range.FromOffset > from)
                yield return (from, range.FromOffset);
            from = Math.Max(from, range.ToOffset ?? to);
        }

        if (from < to)
            yield return (from, to);
    }
}
