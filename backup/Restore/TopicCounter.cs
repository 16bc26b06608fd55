namespace GitOpsKafka.Backup.Restore;

/// <summary>
/// Adds up the blocks of a topic, maps its group offsets and estimates what retention deletes. Not thread-safe.
/// </summary>
internal sealed class TopicCounter
{
    private const long DefaultRetentionMs = 7 * 24 * 3_600_000;

    private readonly PlannedTopic _topic;
    private readonly PartitionCounts[] _partitions;

    /// <summary>Records with an earlier timestamp expire. Null if none expires by age.</summary>
    private readonly long? _expiresBefore;

    /// <summary>Null if no record expires by size.</summary>
    private readonly long? _retentionBytes;

    private long _deletedRecords;

    public TopicCounter(PlannedTopic topic, DateTimeOffset now)
    {
        _topic = topic;
        var offsets = topic.Offsets.ToLookup(offset => offset.Partition);
        _partitions =
        [
            .. Enumerable.Range(0, topic.Partitions).Select(index => new PartitionCounts([.. offsets[index]])),
        ];

        var config = TopicConfigs.FromBackup(topic.State);
        if (!config.GetValueOrDefault("cleanup.policy", "delete").Contains("delete", StringComparison.Ordinal))
            return;
        var retentionMs = TopicConfigs.Number(config, "retention.ms") ?? DefaultRetentionMs;
        _expiresBefore = retentionMs < 0 ? null : now.ToUnixTimeMilliseconds() - retentionMs;
        _retentionBytes = TopicConfigs.Number(config, "retention.bytes") is >= 0 and var bytes ? bytes : null;
    }

    /// <summary>Adds the next block of a partition.</summary>
    public void Add(PlannedBlock block)
    {
        var partition = _partitions[block.Partition];
        _deletedRecords += block.Skipped;

        // Kafka deletes from the start of the log, so a newer record protects all records after it.
        var isExpired = block.Entry.MaxTimestamp >= 0 && block.Entry.MaxTimestamp < _expiresBefore;
        if (isExpired && partition.ExpiredByAge == partition.Records)
            partition.ExpiredByAge += block.Count;
        partition.Records += block.Count;
        partition.Bytes += (long)block.Entry.RawLength * block.Count / block.Entry.RecordCount;
        for (var index = 0; index < partition.Offsets.Length; index++)
            partition.RecordsBefore[index] += block.CountRestoredBefore(partition.Offsets[index].SourceOffset);
    }

    public PlannedTopic ToPlannedTopic() =>
        _topic with
        {
            RecordsByPartition = [.. _partitions.Select(partition => partition.Records)],
            Bytes = _partitions.Sum(partition => partition.Bytes),
            ExpiringRecords = _partitions.Sum(partition => Math.Max(partition.ExpiredByAge, ExpiredBySize(partition))),
            DeletedRecords = _deletedRecords,
            Offsets = [.. _partitions.SelectMany(MappedOffsets)],
        };

    private static IEnumerable<PlannedOffset> MappedOffsets(PartitionCounts partition) =>
        partition.Offsets.Zip(partition.RecordsBefore, (offset, records) => offset with { RecordsBefore = records });

    private long ExpiredBySize(PartitionCounts partition)
    {
        if (_retentionBytes is not { } limit || partition.Bytes <= limit)
            return 0;
        return (long)(partition.Records * (1 - ((double)limit / partition.Bytes)));
    }

    private sealed class PartitionCounts(PlannedOffset[] offsets)
    {
        public PlannedOffset[] Offsets => offsets;

        /// <summary>One number for each of <see cref="Offsets"/>.</summary>
        public long[] RecordsBefore { get; } = new long[offsets.Length];

        public long Records { get; set; }

        public long Bytes { get; set; }

        public long ExpiredByAge { get; set; }
    }
}
