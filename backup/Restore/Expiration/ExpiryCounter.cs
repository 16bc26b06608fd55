namespace GitOpsKafka.Backup.Restore.Expiration;

/// <summary>
/// Counts from the indexes the records of a topic that retention may delete. Kafka deletes whole segments, so it can
/// keep some of them for a while. Not thread-safe.
/// </summary>
internal sealed class ExpiryCounter
{
    /// <summary>The indexes lack the uncompressed size of a batch. This is about the best ratio of gzip.</summary>
    private const int AssumedMaxCompressionRatio = 1000;

    private readonly PartitionCounts[] _partitions;
    private readonly long _expiresBefore;
    private readonly long _maxBytes;
    private readonly string? _codec;

    public ExpiryCounter(PlannedTopic topic, DateTimeOffset now)
    {
        var settings = topic.Cleanup ?? CleanupSettings.AssumedFor(topic.State);
        _partitions = [.. Enumerable.Range(0, topic.Partitions).Select(_ => new PartitionCounts())];
        _expiresBefore =
            now.ToUnixTimeMilliseconds() - (settings.Limit(CleanupSettings.AgeKey) ?? CleanupSettings.Unlimited);
        _maxBytes = settings.Limit(CleanupSettings.SizeKey) ?? CleanupSettings.Unlimited;
        _codec = settings[CleanupSettings.CompressionKey];
    }

    /// <summary>Adds the next block of a partition.</summary>
    public void Add(PlannedBlock block)
    {
        if (block.Count == 0)
            return;
        var entry = block.Entry;
        var partition = _partitions[block.Partition];
        partition.Records += block.Count;
        partition.MaxTimestamp = Math.Max(partition.MaxTimestamp, entry.MaxTimestamp);
        partition.Bytes += RestoredBytes(entry) * block.Count / entry.RecordCount;
        var keepsBatches = ObjectKeys.SequenceOfPack(entry.PackKey) >= block.Topic.Checkpoint.BatchesSince;
        partition.MayHaveGrown |= !keepsBatches;
        if (keepsBatches)
            partition.BatchBytes += entry.RawLength;

        // Kafka deletes from the start of the log, so a newer record protects all records after it.
        if (partition.HasNewerRecord || _expiresBefore <= 0)
            return;
        partition.HasNewerRecord = entry.MaxTimestamp >= _expiresBefore;

        // Records without a timestamp expire together with the old records in their segment.
        var hasExpired = entry.MaxTimestamp < 0 ? partition.ByAge > 0 : entry.MinTimestamp < _expiresBefore;
        if (!hasExpired)
            return;
        partition.ByAge = partition.Records;
        partition.IsUpperBound = partition.HasNewerRecord;
    }

    public Expiry ToExpiry() =>
        new()
        {
            Records = _partitions.Sum(partition => Math.Max(partition.ByAge, BySize(partition))),
            ByAge = _partitions.Sum(partition => partition.ByAge),
            BySize = _partitions.Sum(BySize),
            IsUpperBound = _partitions.Any(partition => partition.IsUpperBound),
            OldestEmptiedAt = _partitions
                .Where(partition => partition is { ByAge: > 0, HasNewerRecord: false })
                .Min(partition => (long?)partition.MaxTimestamp),
            LargestPartitionBytes = _partitions.Select(partition => partition.Bytes).DefaultIfEmpty().Max(),
            MayHaveGrown = _partitions.Any(partition => partition.MayHaveGrown && BySize(partition) > 0),
            DependsOnCompression = _partitions.Any(partition =>
                partition.BatchBytes > _maxBytes / AssumedMaxCompressionRatio
            ),
        };

    /// <summary>
    /// If the brokers compress, the size in the backup shows what Zstandard achieves. The margins allow for weaker
    /// codecs, and for the offsets and timestamps, which compress less in a batch than in a block.
    /// </summary>
    private long RestoredBytes(BlockEntry entry)
    {
        var compressed = (2L * entry.Length) + (8L * entry.RecordCount);
        return _codec switch
        {
            "gzip" or "zstd" => Math.Min(entry.RawLength, compressed),
            "lz4" or "snappy" => Math.Min(entry.RawLength, (2 * compressed) + (entry.RawLength / 16)),
            _ => entry.RawLength,
        };
    }

    private long BySize(PartitionCounts partition) =>
        partition.Bytes <= _maxBytes
            ? 0
            : (long)Math.Ceiling(partition.Records * (1 - ((double)_maxBytes / partition.Bytes)));

    private sealed class PartitionCounts
    {
        public long Records { get; set; }

        public long Bytes { get; set; }

        /// <summary>The size of the blocks that can contain compressed batches.</summary>
        public long BatchBytes { get; set; }

        public long MaxTimestamp { get; set; }

        public long ByAge { get; set; }

        public bool HasNewerRecord { get; set; }

        public bool IsUpperBound { get; set; }

        public bool MayHaveGrown { get; set; }
    }
}
