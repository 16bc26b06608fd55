namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// Recognizes the findings that a finite retention causes. Partitions expire independently, so the old end of a chain
/// has gaps. Not thread-safe.
/// </summary>
/// <param name="cutoff">The time before which events may have expired.</param>
internal sealed class ExpiredRecords(DateTimeOffset cutoff)
{
    /// <summary>For each partition, the offset of the last record that is older than the cutoff.</summary>
    private readonly Dictionary<int, long> _lastOldOffsets = [];

    public void Add(AuditLogRecord record)
    {
        if (record.Timestamp < cutoff)
            _lastOldOffsets[record.Partition] = record.Offset;
    }

    /// <summary>Returns whether expiry can cause the finding. It cannot remove a head that is still signed.</summary>
    public bool Explains(AuditLogFinding finding) =>
        finding switch
        {
            AuditLogFinding.Removed => true,
            AuditLogFinding.Missing { Before: not null } gap => gap.After is null || IsOld(gap.After),
            _ => false,
        };

    private bool IsOld(AuditLogPosition position) =>
        _lastOldOffsets.TryGetValue(position.Partition, out var offset) && position.Offset <= offset;
}
