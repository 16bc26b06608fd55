namespace GitOpsKafka.Core.Balancing;

/// <summary>
/// The sizes, the offsets and the consumers' positions of all partitions at one time. Kafka's admin API reports no
/// traffic, so it is estimated from two samples. Immutable.
/// </summary>
public sealed class TrafficSample
{
    private readonly Dictionary<PartitionId, (long Bytes, OffsetRange Offsets)> _logs = [];
    private readonly Dictionary<(string Group, PartitionId Partition), long> _positions = [];

    public TrafficSample(
        Placement placement,
        IReadOnlyDictionary<PartitionId, Observed<OffsetRange>> offsets,
        ConsumerGroupsView groups
    )
    {
        foreach (var partition in placement.Partitions)
        {
            var id = new PartitionId(partition.Topic, partition.Id);
            if (partition.Bytes is { } bytes && offsets.GetValueOrDefault(id) is Observed<OffsetRange>.Known range)
                _logs[id] = (bytes, range.Value);
        }
        foreach (var group in groups.Groups)
        {
            if (group.Offsets is not Observed<IReadOnlyDictionary<PartitionId, long>>.Known committed)
                continue;
            foreach (var (partition, position) in committed.Value)
                _positions[(group.Id, partition)] = position;
        }
    }

    /// <summary>Returns the bytes per second that clients wrote and read, for the partitions of both samples.</summary>
    /// <param name="elapsed">The time since the earlier sample, greater than zero.</param>
    public ImmutableDictionary<PartitionId, long> RatesSince(TrafficSample earlier, TimeSpan elapsed)
    {
        var reads = _positions.ToLookup(position => position.Key.Partition);
        var rates = ImmutableDictionary.CreateBuilder<PartitionId, long>();
        foreach (var (partition, (bytes, offsets)) in _logs)
        {
            if (!earlier._logs.TryGetValue(partition, out var before) || offsets.End < before.Offsets.End)
                continue;
            var written = offsets.End - before.Offsets.End;
            // A position before the start of the log skips records without reading them.
            var read = reads[partition]
                .Sum(position =>
                    earlier._positions.TryGetValue(position.Key, out var from)
                        ? Math.Max(0, Math.Min(position.Value, offsets.End) - Math.Max(from, before.Offsets.Start))
                        : 0
                );
            var recordSize = RecordSize(bytes, bytes - before.Bytes, offsets.End - offsets.Start, written);
            rates[partition] = (long)((written + read) * recordSize / elapsed.TotalSeconds);
        }
        return rates.ToImmutable();
    }

    /// <summary>
    /// Retention makes the growth too low, and compaction or tiered storage the average. The average is far too high
    /// if a client deletes its records soon, as Kafka Streams does, because their segment stays on the disk.
    /// </summary>
    private static double RecordSize(long bytes, long growth, long retained, long written) =>
        retained >= written
            ? Math.Max(Divide(growth, written), Divide(bytes, retained))
            : Divide(growth > 0 ? growth : bytes, written);

    private static double Divide(long bytes, long records) => records > 0 ? (double)bytes / records : 0;
}
