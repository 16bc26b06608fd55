namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>
/// Counts the records that applications wrote to one partition, and stores the positions of the groups that read them.
/// All records have the same age and size, so that only a change of the configuration removes them, and never the
/// passing of time. Guarded by the cluster's lock.
/// </summary>
internal sealed class StoredRecords
{
    public static readonly TimeSpan Age = TimeSpan.FromDays(1);

    public long StartOffset { get; private set; }

    public long EndOffset { get; private set; }

    /// <summary>The number of records, which is lower than the range of offsets after a compaction.</summary>
    public long Count { get; private set; }

    /// <summary>The committed offsets by group. Kafka deletes them together with the topic.</summary>
    public SortedDictionary<string, long> Committed { get; } = new(StringComparer.Ordinal);

    /// <summary>A compaction keeps the last offsets.</summary>
    public long CountIn(OffsetRange range) =>
        Math.Max(0, Math.Min(range.End, EndOffset) - Math.Max(range.Start, EndOffset - Count));

    public void Append(long records)
    {
        EndOffset += records;
        Count += records;
    }

    /// <summary>Keeps at most this many records, without moving the start offset.</summary>
    public void Compact(long keys) => Count = Math.Min(Count, keys);

    /// <summary>Keeps at most this many of the newest records.</summary>
    public void Retain(long records)
    {
        if (records >= Count)
            return;
        Count = records;
        StartOffset = EndOffset - records;
    }

    /// <summary>Empties the log, as the loss of its only replica does.</summary>
    public void Lose() => StartOffset = EndOffset = Count = 0;
}
