namespace GitOpsKafka.Queries.Audit;

/// <summary>Determines how far back an audit log reaches. Not thread-safe.</summary>
internal sealed class LogCoverage
{
    private readonly HashSet<int> _partitions = [];
    private readonly Dictionary<string, long> _firstSequences = new(StringComparer.Ordinal);
    private DateTimeOffset? _earliest;
    private DateTimeOffset? _latestTruncation;

    /// <summary>The time from which every partition has its events; null if the log is empty.</summary>
    public DateTimeOffset? Start => _latestTruncation ?? _earliest;

    /// <summary>Whether records have expired, or a chain began in an earlier topic.</summary>
    public bool HasLostEvents => _latestTruncation is not null || _firstSequences.Values.Any(first => first > 1);

    /// <param name="envelope">Null if this release does not recognize the record.</param>
    public void Add(AuditLogRecord record, EventEnvelope? envelope)
    {
        var link = envelope is null
            ? EventCodec.LinkOf(record.Bytes)
            : new ChainHead(envelope.Producer, envelope.Sequence, envelope.Chain);
        Add(record.Partition, record.Offset, envelope?.Time ?? record.Timestamp, link?.Producer, link?.Sequence ?? 0);
    }

    /// <param name="producer">Null for a record that is not an event.</param>
    public void Add(int partition, long offset, DateTimeOffset time, string? producer, long sequence)
    {
        if (_earliest is null || time < _earliest)
            _earliest = time;
        var isTruncated = _partitions.Add(partition) && offset > 0;
        if (isTruncated && (_latestTruncation is null || time > _latestTruncation))
            _latestTruncation = time;
        if (producer is not null && sequence < _firstSequences.GetValueOrDefault(producer, long.MaxValue))
            _firstSequences[producer] = sequence;
    }
}
