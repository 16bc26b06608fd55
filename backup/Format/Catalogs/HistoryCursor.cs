namespace GitOpsKafka.Backup.Format.Catalogs;

/// <summary>
/// Follows the blocks of one history, and derives what is lost where an index is unreadable: all offsets between the
/// known blocks on both sides. Not thread-safe.
/// </summary>
/// <param name="start">The lowest offset whose loss matters.</param>
/// <param name="end">The offset after the history's last record.</param>
internal sealed class HistoryCursor(HistoryKey history, long start, long end, Action<LostRange> onLoss)
{
    private List<BlockEntry>? _unlisted;
    private DamagedObject? _cause;
    private long _position;

    public HistoryKey History => history;

    /// <summary>Records that all blocks below an offset are accounted for.</summary>
    public void Advance(long offset) => _position = Math.Max(_position, offset);

    /// <summary>Records that the next blocks may be unknown.</summary>
    public void Interrupt(DamagedObject cause) => _cause = cause;

    /// <summary>Adds a block from a pack that may belong to a lost checkpoint, or to a failed attempt at it.</summary>
    public void AddUnlisted(BlockEntry block) => (_unlisted ??= []).Add(block);

    /// <summary>Ends an interruption. It yields the usable blocks and reports the rest, in ascending order.</summary>
    /// <param name="offset">The offset from which the blocks are known again.</param>
    public IEnumerable<BlockEntry> Resume(long offset)
    {
        var limit = Math.Min(offset, end);
        var blocks = (_unlisted ?? []).OrderBy(block => block.FirstOffset).ToList();
        var covered = _position;
        foreach (var (index, block) in blocks.Index())
        {
            // Overlapping blocks are from different attempts. If Kafka truncated the log between those, only one has
            // the true records, and nothing shows which.
            var next = index + 1 < blocks.Count ? Math.Min(blocks[index + 1].FirstOffset, limit) : limit;
            var isUnambiguous = block.FirstOffset >= covered && block.EndOffset <= next;
            covered = Math.Max(covered, block.EndOffset);
            if (!isUnambiguous)
                continue;
            ReportUpTo(block.FirstOffset);
            Advance(block.EndOffset);
            yield return block;
        }

        ReportUpTo(limit);
        Advance(limit);
        _unlisted = null;
        _cause = null;
    }

    private void ReportUpTo(long offset)
    {
        var from = Math.Max(_position, start);
        if (from < offset && _cause is not null)
            onLoss(new LostRange(history, from, offset, _cause));
    }
}
