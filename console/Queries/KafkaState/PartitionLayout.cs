namespace GitOpsKafka.Queries.KafkaState;

/// <summary>
/// The partitions of a cluster, indexed by topic and counted by broker, so that a request does not scan them.
/// Immutable.
/// </summary>
public sealed class PartitionLayout(KafkaView cluster, ImmutableArray<PartitionHealth> partitions)
{
    private readonly Dictionary<string, ImmutableArray<PartitionHealth>> _byTopic = partitions
        .GroupBy(partition => partition.Topic, StringComparer.Ordinal)
        .ToDictionary(
            topic => topic.Key,
            topic => topic.OrderBy(partition => partition.Partition.Id).ToImmutableArray(),
            StringComparer.Ordinal
        );
    private readonly Dictionary<int, int> _replicas = CountByBroker(partitions, partition => partition.Replicas);
    private readonly Dictionary<int, int> _leaders = CountByBroker(partitions, partition =>
        partition.Leader is { } leader ? [leader] : []
    );
    private readonly Dictionary<int, int> _outOfSync = CountByBroker(partitions, partition =>
        partition.Replicas.Where(broker => !partition.InSyncReplicas.Contains(broker))
    );

    public KafkaView Cluster => cluster;

    /// <summary>The number of topics, including internal topics.</summary>
    public int Topics => _byTopic.Count;

    public int Partitions { get; } = partitions.Length;

    public int UnderReplicated { get; } = partitions.Count(partition => partition.IsUnderReplicated);

    public int Offline { get; } = partitions.Count(partition => partition.IsOffline);

    /// <summary>Returns the partitions of a topic in order. Empty if the topic does not exist.</summary>
    public ImmutableArray<PartitionHealth> PartitionsOf(string topic) => _byTopic.GetValueOrDefault(topic, []);

    public int ReplicasOn(int broker) => _replicas.GetValueOrDefault(broker);

    public int LeadersOn(int broker) => _leaders.GetValueOrDefault(broker);

    public int OutOfSyncOn(int broker) => _outOfSync.GetValueOrDefault(broker);

    private static Dictionary<int, int> CountByBroker(
        ImmutableArray<PartitionHealth> partitions,
        Func<PartitionView, IEnumerable<int>> brokersOf
    ) => partitions.SelectMany(partition => brokersOf(partition.Partition)).CountBy(broker => broker).ToDictionary();
}
