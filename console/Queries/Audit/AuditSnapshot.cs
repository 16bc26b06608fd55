namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// Completes a read of an event topic that is being written to. Partitions receive a producer's events independently,
/// and their end offsets are read at different moments, so a read can include an event without its predecessor. This
/// class finds those gaps and selects the later records that fill them. Not thread-safe.
/// </summary>
/// <remarks>
/// Other later records are left out. They could open new gaps, and a read of a busy topic would never end.
/// </remarks>
internal sealed class AuditSnapshot
{
    private readonly Dictionary<string, SequenceGaps> _gaps = new(StringComparer.Ordinal);
    private readonly Dictionary<int, long> _nextOffsets = [];
    private readonly List<(AuditLogRecord Record, ChainHead? Link)> _candidates = [];
    private readonly List<AuditLogRecord> _selected = [];

    public bool HasGaps => _gaps.Values.Any(gaps => !gaps.IsEmpty);

    /// <summary>The offsets at which the next read continues, by partition.</summary>
    public ImmutableDictionary<int, long> NextOffsets => _nextOffsets.ToImmutableDictionary();

    /// <summary>The later records that belong to the snapshot, in offset order within each partition.</summary>
    public IEnumerable<AuditLogRecord> LateRecords => _selected.OrderBy(record => record.Offset);

    /// <summary>Adds a record of the first read.</summary>
    public void Add(AuditLogRecord record)
    {
        _nextOffsets[record.Partition] = record.Offset + 1;
        Track(EventCodec.LinkOf(record.Bytes));
    }

    /// <summary>Selects the records of a later read that fill gaps.</summary>
    /// <returns>True if at least one record was selected.</returns>
    public bool FillGaps(IEnumerable<AuditLogRecord> records)
    {
        foreach (var record in records)
        {
            _nextOffsets[record.Partition] = record.Offset + 1;
            _candidates.Add((record, EventCodec.LinkOf(record.Bytes)));
        }

        var before = _selected.Count;
        while (SelectCandidates())
        {
            // The first record of a partition can open a gap that an earlier candidate fills.
        }

        return _selected.Count > before;
    }

    private bool SelectCandidates()
    {
        var partitions = _selected.Select(record => record.Partition).ToHashSet();
        var removed = _candidates.RemoveAll(candidate =>
        {
            // Verification reports a partition that does not start at offset 0 as truncated.
            var isFirstOfPartition = candidate.Record.Offset == 0 && partitions.Contains(candidate.Record.Partition);
            if (!isFirstOfPartition && !IsMissing(candidate.Link))
                return false;
            _selected.Add(candidate.Record);
            Track(candidate.Link);
            return true;
        });
        return removed > 0;
    }

    private bool IsMissing(ChainHead? link) =>
        link is not null && _gaps.TryGetValue(link.Producer, out var gaps) && gaps.IsMissing(link.Sequence);

    private void Track(ChainHead? link)
    {
        if (link is null)
            return;
        if (!_gaps.TryGetValue(link.Producer, out var gaps))
            _gaps[link.Producer] = gaps = new SequenceGaps();
        gaps.Add(link.Sequence);
    }
}
