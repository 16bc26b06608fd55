namespace GitOpsKafka.Backup.Comparison;

/// <summary>The part of a comparison that is in memory at one time. Not thread-safe.</summary>
internal sealed class ComparisonWindow(ComparisonLimits limits)
{
    private readonly List<Slice> _slices = [];
    private readonly Dictionary<HistoryKey, Slice> _latest = [];
    private readonly List<BlockEntry> _blocks = [];
    private readonly RangeFindings _findings = new();
    private long _bytes;
    private long _records;
    private int _packs;

    public IReadOnlyList<Slice> Slices => _slices;

    public bool IsFull =>
        _bytes >= limits.Bytes
        || _records >= limits.Records
        || _blocks.Count >= limits.Blocks
        || _packs >= limits.Packs;

    public void AddRange(TopicState topic, HistoryRange range)
    {
        if (_latest.TryGetValue(range.History, out var slice) && slice.End == range.From)
        {
            slice.End = range.To;
            return;
        }

        slice = new Slice(topic, range.History, range.From, range.To, _findings) { MaxHoleBytes = limits.HoleBytes };
        _latest[range.History] = slice;
        _slices.Add(slice);
    }

    /// <summary>Adds a block. The ranges of its history in this window must be consecutive.</summary>
    public void AddBlock(BlockEntry block)
    {
        if (_blocks.Count == 0 || _blocks[^1].PackKey != block.PackKey)
            _packs++;
        _blocks.Add(block);
        _bytes += block.RawLength;
        _records += block.RecordCount;
    }

    /// <summary>Downloads the blocks and hashes their records.</summary>
    public async Task LoadAsync(
        BackupRepository repository,
        Action<BlockEntry, DamagedObject> onDamage,
        CancellationToken cancellationToken
    )
    {
        using var hasher = new RecordHasher();
        var blocks = new BlockReader(repository).ReadAsync(_blocks.ToAsyncEnumerable(), onDamage, cancellationToken);
        await foreach (var block in blocks)
        {
            using (block)
            {
                var slice = _latest[block.Entry.History];
                try
                {
                    foreach (var record in block)
                        slice.AddStored(record.Offset, hasher.Hash(record));
                }
                catch (InvalidDataException failure)
                {
                    onDamage(block.Entry, new DamagedObject(block.Entry.PackKey, $"is corrupt: {failure.Message}"));
                }
            }
        }

        _blocks.Clear();
    }

    /// <summary>Reads the ranges from Kafka. Call it once, after <see cref="LoadAsync"/>.</summary>
    public async Task<ComparisonReport> CompareAsync(
        SourceReader source,
        string? clusterId,
        CancellationToken cancellationToken
    )
    {
        const string Cause = "the topic was deleted or recreated";
        var whole = _slices.ConvertAll(slice => new RangeFinding(
            slice.Topic,
            slice.History,
            slice.Position,
            slice.End,
            RangeProblem.Deleted,
            Cause
        ));
        var deleted = await source.ReadAsync(clusterId, _slices, _bytes, cancellationToken);
        var valid = _slices.FindAll(slice => !deleted.Contains(slice.History.TopicId));
        return new ComparisonReport(
            valid.Sum(slice => slice.EqualRecords),
            valid.Sum(slice => slice.CompactedRecords),
            [
                .. _findings.ToList().Where(finding => !deleted.Contains(finding.History.TopicId)),
                .. whole.Where(finding => deleted.Contains(finding.History.TopicId)),
            ]
        );
    }
}
