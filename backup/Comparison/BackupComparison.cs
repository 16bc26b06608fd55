namespace GitOpsKafka.Backup.Comparison;

/// <summary>
/// Compares a checkpoint with Kafka, one window at a time. A window downloads blocks in the order in which they are
/// stored, keeps a hash of each record, and then reads the same offsets from Kafka, including those between the
/// blocks. Call one of its methods once. Not thread-safe.
/// </summary>
internal sealed class BackupComparison
{
    /// <summary>Shorter holes are usually transaction markers. A comparison of the records covers them.</summary>
    private const int MinHoleOffsets = 8;

    private const int MaxHoles = 256;

    /// <summary>The number of index entries after which a step ends, even if its window is not full.</summary>
    private const int MaxEntries = 200_000;

    /// <summary>The same limit in checkpoints, which is about 20 catalogs.</summary>
    private const int MaxCheckpoints = 1200;

    private readonly BackupReader _reader;
    private readonly Checkpoint _checkpoint;
    private readonly SourceReader _source;
    private readonly Dictionary<string, TopicState> _topics;
    private readonly Dictionary<HistoryKey, HistoryRange> _needed;
    private readonly Dictionary<HistoryKey, HistoryRange> _remaining = [];
    private readonly RangeFindings _findings = new();
    private ComparisonWindow _window;
    private long _equalRecords;
    private long _compactedRecords;

    /// <param name="ranges">The offsets to compare. Those that the checkpoint does not need are ignored.</param>
    public BackupComparison(
        BackupReader reader,
        Checkpoint checkpoint,
        IEnumerable<HistoryRange> ranges,
        SourceReader source
    )
    {
        _reader = reader;
        _checkpoint = checkpoint;
        _source = source;
        _window = new ComparisonWindow(source.Limits);
        _topics = checkpoint.Topics.ToDictionary(topic => topic.Id, StringComparer.Ordinal);
        _needed = HistoryRange.Of(checkpoint.Topics).ToDictionary(range => range.History);
        foreach (var range in ranges)
        {
            if (_needed.TryGetValue(range.History, out var needed))
                Advance(range, needed.From);
        }
    }

    /// <summary>The offsets that a step has left for the next one.</summary>
    public IReadOnlyList<HistoryRange> Remaining => [.. _remaining.Values];

    /// <summary>The results so far. After a failure of Kafka, they still include the damaged ranges.</summary>
    public ComparisonReport Report => new(_equalRecords, _compactedRecords, _findings.ToList());

    /// <summary>Compares all ranges.</summary>
    /// <exception cref="BackupException">Kafka or the store is unavailable, or Kafka is another cluster.</exception>
    public async Task<ComparisonReport> CompareAsync(CancellationToken cancellationToken)
    {
        await foreach (var block in ListBlocksAsync(fromSequence: 0, cancellationToken))
        {
            if (_window.IsFull)
                await CompareWindowAsync(cancellationToken);
            Take(block, onlyHoles: false);
        }

        TakeTails(onlyHoles: false);
        await CompareWindowAsync(cancellationToken);
        return Report;
    }

    /// <summary>Compares one window.</summary>
    /// <param name="fromSequence">The result of the previous step, or 0.</param>
    /// <param name="onlyHoles">Whether to read only the offsets between blocks, which needs no download.</param>
    /// <returns>The checkpoint at whose packs the next step continues.</returns>
    /// <exception cref="BackupException">Kafka or the store is unavailable, or Kafka is another cluster.</exception>
    public async Task<long> StepAsync(long fromSequence, bool onlyHoles, CancellationToken cancellationToken)
    {
        long? next = null;
        long? first = null;
        var entries = 0;
        await foreach (var block in ListBlocksAsync(fromSequence, cancellationToken))
        {
            var isFull = onlyHoles ? _window.Slices.Count >= MaxHoles : _window.IsFull;
            var sequence = ObjectKeys.SequenceOfPack(block.PackKey) ?? fromSequence;
            first ??= sequence;
            var hasListedEnough =
                (++entries > MaxEntries || sequence - first > MaxCheckpoints) && sequence > fromSequence;
            if (isFull || hasListedEnough || _remaining.Count == 0)
            {
                // After a lost checkpoint, the listing may still hold back earlier blocks of other histories.
                var mustRepeat = _reader.DamagedObjects.Count > 0 && !hasListedEnough;
                next = mustRepeat ? fromSequence : sequence;
                break;
            }

            Take(block, onlyHoles);
        }

        if (next is null)
            TakeTails(onlyHoles);
        await CompareWindowAsync(cancellationToken);
        return next ?? _checkpoint.Sequence;
    }

    private IAsyncEnumerable<BlockEntry> ListBlocksAsync(long fromSequence, CancellationToken cancellationToken)
    {
        var ranges = new Dictionary<HistoryKey, HistoryRange>(_remaining);
        var topics = _checkpoint.Topics.Select(topic =>
            topic with
            {
                Partitions = [.. topic.Partitions.Where(partition => ranges.ContainsKey(topic.HistoryOf(partition)))],
            }
        );
        return _reader.ListBlocksAsync(_checkpoint, [.. topics], fromSequence, AddLoss, cancellationToken);

        // A listing that begins in the middle does not know the blocks that earlier steps have compared.
        void AddLoss(LostRange loss) =>
            AddDamage(loss.History, Math.Max(loss.FromOffset, ranges[loss.History].From), loss.ToOffset, loss.Cause);
    }

    private void Take(BlockEntry block, bool onlyHoles)
    {
        if (!_remaining.TryGetValue(block.History, out var range) || block.EndOffset <= range.From)
            return;
        AddToWindow(range with { To = Math.Min(range.To, onlyHoles ? block.FirstOffset : block.EndOffset) }, onlyHoles);
        if (!onlyHoles)
            _window.AddBlock(block);
        Advance(range, block.EndOffset);
    }

    /// <summary>Takes the offsets after the last block of each history, which may have no block at all.</summary>
    private void TakeTails(bool onlyHoles)
    {
        foreach (var range in _remaining.Values)
            AddToWindow(range, onlyHoles);
        _remaining.Clear();
    }

    private void AddToWindow(HistoryRange range, bool isHole)
    {
        if (!isHole || range.To - range.From >= MinHoleOffsets)
            _window.AddRange(_topics[range.History.TopicId], range);
    }

    private void Advance(HistoryRange range, long offset)
    {
        if (offset >= range.To)
            _remaining.Remove(range.History);
        else
            _remaining[range.History] = range with { From = Math.Max(range.From, offset) };
    }

    private async Task CompareWindowAsync(CancellationToken cancellationToken)
    {
        await _window.LoadAsync(
            _reader.Repository,
            (block, damage) => AddDamage(block.History, block.FirstOffset, block.EndOffset, damage),
            cancellationToken
        );
        var report = await _window.CompareAsync(_source, _checkpoint.ClusterId, cancellationToken);
        _equalRecords += report.EqualRecords;
        _compactedRecords += report.CompactedRecords;
        foreach (var finding in report.Findings)
            _findings.Add(finding);
        _window = new ComparisonWindow(_source.Limits);
    }

    private void AddDamage(HistoryKey history, long from, long to, DamagedObject damage) =>
        _findings.Add(
            new RangeFinding(
                _topics[history.TopicId].Name,
                history,
                Math.Max(from, _needed[history].From),
                to,
                RangeProblem.Damaged,
                $"{damage.Key} {damage.Problem}"
            )
        );
}
