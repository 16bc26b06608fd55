namespace GitOpsKafka.Core.Events;

/// <summary>
/// Verifies from the raw records of the whole topic that no event was altered, removed, inserted or reordered, and
/// reports the position of each problem. Not thread-safe.
/// </summary>
/// <remarks>
/// A chain without a key cannot reveal the order between events of different producers. It also cannot reveal a
/// truncated or rewritten tail, unless a <see cref="ChainHead"/> that was kept elsewhere is provided. The verifier
/// reads one record at a time and keeps only those that it cannot check yet, which are few if the partitions are merged
/// by time.
/// </remarks>
public sealed class AuditLogVerifier
{
    private readonly IReadOnlyCollection<ChainHead> _recordedHeads;
    private readonly HashSet<(string Producer, long Sequence)> _watched;
    private readonly ImmutableArray<AuditLogFinding>.Builder _findings =
        ImmutableArray.CreateBuilder<AuditLogFinding>();
    private readonly List<AuditLogFinding.OutOfOrder> _outOfOrder = [];
    private readonly Dictionary<string, ChainTracker> _chains = [];
    private readonly Dictionary<(int Partition, string Producer), AuditLogPosition> _lastPositions = [];
    private readonly HashSet<int> _partitions = [];
    private int _recordCount;

    /// <param name="recordedHeads">
    /// Chain heads that were kept outside the event topic. Each must be found unchanged.
    /// </param>
    public AuditLogVerifier(IReadOnlyCollection<ChainHead> recordedHeads)
        : this(recordedHeads, recordedHeads.Select(head => (head.Producer, head.Sequence))) { }

    private AuditLogVerifier(
        IReadOnlyCollection<ChainHead> recordedHeads,
        IEnumerable<(string Producer, long Sequence)> watched
    ) => (_recordedHeads, _watched) = (recordedHeads, watched.ToHashSet());

    /// <summary>The number of records that are kept in memory.</summary>
    internal int RetainedRecords =>
        _chains.Values.Sum(chain => chain.Segments.Sum(segment => segment.Candidates.Count));

    private IEnumerable<(string Producer, long Sequence)> Duplicates =>
        _chains.SelectMany(chain => chain.Value.FindDuplicates().Select(sequence => (chain.Key, sequence)));

    /// <summary>Verifies the records.</summary>
    /// <param name="records">
    /// The records, in the order that <see cref="Add"/> requires. They are enumerated twice if an event occurs more
    /// than once.
    /// </param>
    /// <param name="recordedHeads">
    /// Chain heads that were kept outside the event topic. Each must be found unchanged.
    /// </param>
    public static AuditLogReport Verify(
        IEnumerable<AuditLogRecord> records,
        IReadOnlyCollection<ChainHead>? recordedHeads = null
    )
    {
        var verifier = new AuditLogVerifier(recordedHeads ?? []);
        while (true)
        {
            foreach (var record in records)
                verifier.Add(record);
            if (verifier.CreateReport() is { } report)
                return report;
            verifier = verifier.ForNextPass();
        }
    }

    /// <summary>Adds the next record.</summary>
    /// <param name="record">
    /// The records of each partition must be in offset order. Partitions may be interleaved.
    /// </param>
    public void Add(AuditLogRecord record)
    {
        _recordCount++;
        if (_partitions.Add(record.Partition) && record.Offset > 0)
            _findings.Add(new AuditLogFinding.Removed(record.Partition, record.Offset));
        if (ChainLink.Read(record, _findings) is not { } link)
            return;
        if (!_chains.TryGetValue(link.Position.Producer, out var chain))
            _chains[link.Position.Producer] = chain = new ChainTracker();
        if (_watched.Contains((link.Position.Producer, link.Position.Sequence)))
            chain.Watch(link);
        else
            chain.Add(link);
        if (link.Original is null)
            CheckOrder(link.Position);
    }

    /// <summary>Returns the result for the records that were added.</summary>
    /// <returns>
    /// Null if an event occurred more than once and its first occurrence was not kept. The caller must then pass the
    /// whole topic to the verifier that <see cref="ForNextPass"/> returns.
    /// </returns>
    public AuditLogReport? CreateReport()
    {
        if (Duplicates.Any())
            return null;
        var (chains, findings) = (
            ImmutableArray.CreateBuilder<ProducerChain>(),
            ImmutableArray.CreateBuilder<AuditLogFinding>()
        );
        var recordedHeads = _recordedHeads.ToLookup(head => head.Producer);
        findings.AddRange(_findings);
        foreach (var (producer, tracker) in _chains.OrderBy(chain => chain.Key, StringComparer.Ordinal))
            chains.Add(ChainValidator.Validate(producer, tracker.Segments, recordedHeads[producer], findings));
        foreach (
            var missingHead in _recordedHeads.Where(head => head.Sequence > 0 && !_chains.ContainsKey(head.Producer))
        )
            findings.Add(new AuditLogFinding.Missing(missingHead.Producer, 1, missingHead.Sequence, null, null));
        findings.AddRange(
            _outOfOrder.OrderBy(finding => finding.Position.Partition).ThenBy(finding => finding.Position.Offset)
        );
        return new AuditLogReport(_recordCount, chains.ToImmutable(), findings.ToImmutable());
    }

    /// <summary>
    /// Returns a new verifier that keeps every occurrence of the events that this verifier saw more than once.
    /// </summary>
    public AuditLogVerifier ForNextPass() => new(_recordedHeads, _watched.Concat(Duplicates));

    private void CheckOrder(AuditLogPosition position)
    {
        var key = (position.Partition, position.Producer);
        if (_lastPositions.TryGetValue(key, out var previous) && position.Sequence < previous.Sequence)
            _outOfOrder.Add(new AuditLogFinding.OutOfOrder(position, previous));
        _lastPositions[key] = position;
    }
}
