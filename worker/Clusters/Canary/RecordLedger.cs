namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>
/// Remembers the newest records that Kafka acknowledged to this worker in one partition, and the leader epoch in which
/// each was last read. It knows nothing about the records of other workers, so they cannot cause a false loss.
/// Thread-safe.
/// </summary>
internal sealed class RecordLedger(Guid topicId)
{
    /// <summary>Ten minutes of probes at the default interval.</summary>
    public const int Capacity = 600;

    private const int NeverRead = int.MinValue;

    private readonly Lock _gate = new();
    private readonly List<Entry> _entries = [];
    private long _acknowledged;

    public Guid TopicId => topicId;

    /// <summary>The number of records that have been acknowledged so far.</summary>
    public long Acknowledged => Interlocked.Read(ref _acknowledged);

    public AcknowledgedRecord Add(long offset, string value)
    {
        lock (_gate)
        {
            var record = new AcknowledgedRecord(Interlocked.Increment(ref _acknowledged) - 1, offset, value);
            if (_entries.Count == Capacity)
                _entries.RemoveAt(0);
            _entries.Add(new Entry(record, NeverRead));
            return record;
        }
    }

    /// <summary>Notes that the leader of an epoch returned the record.</summary>
    public void Confirm(AcknowledgedRecord record, int leaderEpoch)
    {
        lock (_gate)
        {
            if (IndexOf(record) is var index and >= 0)
                _entries[index] = new Entry(record, leaderEpoch);
        }
    }

    /// <summary>
    /// Makes the next audit read all records again. A request has failed, so the leader may have restarted with a
    /// shorter log, and writes that were never acknowledged may hide that offsets were assigned again.
    /// </summary>
    public void ResetConfirmations()
    {
        lock (_gate)
        {
            for (var index = 0; index < _entries.Count; index++)
                _entries[index] = _entries[index] with { ReadInEpoch = NeverRead };
        }
    }

    /// <returns>False if the record was already removed, so that concurrent audits count each loss once.</returns>
    public bool Remove(AcknowledgedRecord record)
    {
        lock (_gate)
            return _entries.RemoveAll(entry => entry.Record.Number == record.Number) > 0;
    }

    /// <summary>Removes the records that retention has deleted, which are not lost.</summary>
    public void Expire(long logStartOffset)
    {
        lock (_gate)
            _entries.RemoveAll(entry => entry.Record.Offset < logStartOffset);
    }

    /// <summary>
    /// Returns the records that may be lost, sorted by offset. A running leader never truncates its log, so a
    /// record that was confirmed in the current epoch is still there unless its offset was assigned again.
    /// </summary>
    /// <param name="earlierRecords">The value of <see cref="Acknowledged"/> before a probe started.</param>
    /// <param name="probeOffset">The offset of that probe's record.</param>
    public List<AcknowledgedRecord> FindUnconfirmed(long earlierRecords, long probeOffset, int leaderEpoch)
    {
        lock (_gate)
        {
            return
            [
                .. _entries
                    .Where(entry => entry.Record.Number < earlierRecords)
                    .Where(entry => entry.ReadInEpoch < leaderEpoch || entry.Record.Offset >= probeOffset)
                    .Select(entry => entry.Record)
                    .OrderBy(record => record.Offset),
            ];
        }
    }

    private int IndexOf(AcknowledgedRecord record) =>
        _entries.FindLastIndex(entry => entry.Record.Number == record.Number);

    private readonly record struct Entry(AcknowledgedRecord Record, int ReadInEpoch);
}
