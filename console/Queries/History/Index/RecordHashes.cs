namespace GitOpsKafka.Queries.History.Index;

/// <summary>
/// A hash of each record of a topic, which shows whether a later read returns the same records. The hashes are valid
/// only in this process. Not thread-safe.
/// </summary>
internal sealed class RecordHashes
{
    private readonly Dictionary<int, (long LastOffset, List<int> Hashes)> _partitions = [];

    /// <summary>Adds the next record of a partition.</summary>
    public void Add(AuditLogRecord record)
    {
        var hashes = _partitions.GetValueOrDefault(record.Partition).Hashes ?? [];
        hashes.Add(HashOf(record));
        _partitions[record.Partition] = (record.Offset, hashes);
    }

    public RecordHashes Copy()
    {
        var copy = new RecordHashes();
        foreach (var (partition, (lastOffset, hashes)) in _partitions)
            copy._partitions[partition] = (lastOffset, [.. hashes]);
        return copy;
    }

    /// <summary>Returns whether the record's partition was read at least up to its offset.</summary>
    public bool Covers(AuditLogRecord record) =>
        _partitions.TryGetValue(record.Partition, out var partition) && record.Offset <= partition.LastOffset;

    /// <summary>Returns whether a later read has the same records, apart from the oldest, which may have expired.</summary>
    /// <param name="later">Has only the records that this instance <see cref="Covers"/>.</param>
    public bool EndsWith(RecordHashes later) =>
        later._partitions.All(read =>
            _partitions[read.Key].Hashes.TakeLast(read.Value.Hashes.Count).SequenceEqual(read.Value.Hashes)
        );

    private static int HashOf(AuditLogRecord record)
    {
        var hash = new HashCode();
        hash.Add(record.Offset);
        hash.AddBytes(record.Bytes.Span);
        return hash.ToHashCode();
    }
}
