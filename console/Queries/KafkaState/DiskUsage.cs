namespace GitOpsKafka.Queries.KafkaState;

/// <summary>The sizes in the log directories of a cluster, by broker, topic and partition. Immutable.</summary>
public sealed class DiskUsage
{
    private readonly Dictionary<int, BrokerDisk> _brokers = [];
    private readonly Dictionary<PartitionId, long> _partitions = [];
    private readonly Dictionary<string, long> _topics = new(StringComparer.Ordinal);

    public DiskUsage(ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirContents>>> logDirs)
    {
        foreach (var (broker, observed) in logDirs)
        {
            if (observed is Observed<ImmutableArray<LogDirContents>>.Known known)
                Add(broker, known.Value);
        }
        foreach (var (partition, bytes) in _partitions)
            _topics[partition.Topic] = _topics.GetValueOrDefault(partition.Topic) + bytes;
    }

    /// <returns>Null if the broker is down or did not report its log directories.</returns>
    public BrokerDisk? Of(int broker) => _brokers.GetValueOrDefault(broker);

    /// <summary>Returns the size of the largest replica, or null if no broker reported one.</summary>
    public long? BytesOf(PartitionId partition) => _partitions.TryGetValue(partition, out var bytes) ? bytes : null;

    /// <summary>Returns the size of one replica of each partition, or null if no broker reported one.</summary>
    public long? BytesOf(string topic) => _topics.TryGetValue(topic, out var bytes) ? bytes : null;

    private void Add(int broker, ImmutableArray<LogDirContents> directories)
    {
        var total = 0L;
        foreach (var replica in directories.SelectMany(directory => directory.Replicas))
        {
            total += replica.Bytes;
            _partitions[replica.Partition] = Math.Max(_partitions.GetValueOrDefault(replica.Partition), replica.Bytes);
        }
        _brokers[broker] = new BrokerDisk(
            total,
            directories.Max(directory => directory.LogDir.UsedRatio),
            directories.Count(directory => directory.LogDir.IsOffline)
        );
    }
}

/// <summary>The disk usage of one broker. Immutable.</summary>
/// <param name="Bytes">The size of all replicas on the broker.</param>
/// <param name="UsedRatio">The used part of its fullest volume, from 0 to 1; null if no size is known.</param>
public sealed record BrokerDisk(long Bytes, double? UsedRatio, int OfflineLogDirs);
