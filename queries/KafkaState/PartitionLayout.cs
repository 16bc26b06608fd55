using System.Collections.Immutable;
using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Queries.KafkaState;

/// <summary>
/// The partitions of a cluster, indexed by topic and counted by broker, so that a request does not scan them.
/// Immutable.
/// </summary>
public sealed class PartitionLayout
{
    private readonly Dictionary<string, ImmutableArray<PartitionHealth>> _byTopic;
    private readonly Dictionary<int, int> _replicas = [];
    private readonly Dictionary<int, int> _leaders = [];
    private readonly Dictionary<int, int> _outOfSync = [];

    public PartitionLayout(KafkaView cluster, ImmutableArray<PartitionHealth> partitions)
    {
        Cluster = cluster;
        Partitions = partitions.Length;
        UnderReplicated = partitions.Count(partition => partition.IsUnderReplicated);
        Offline = partitions.Count(partition => partition.IsOffline);
        _byTopic = partitions
            .GroupBy(partition => partition.Topic, StringComparer.Ordinal)
            .ToDictionary(
                topic => topic.Key,
                topic => topic.OrderBy(partition => partition.Partition.Id).ToImmutableArray(),
                StringComparer.Ordinal
            );
        foreach (var partition in partitions)
            Count(partition.Partition);
    }

    public KafkaView Cluster { get; }

    /// <summary>The number of topics, including internal topics.</summary>
    public int Topics => _byTopic.Count;

    public int Partitions { get; }

    public int UnderReplicated { get; }

    public int Offline { get; }

    /// <summary>Returns the partitions of a topic in order. Empty if the topic does not exist.</summary>
    public ImmutableArray<PartitionHealth> PartitionsOf(string topic) => _byTopic.GetValueOrDefault(topic, []);

    public int ReplicasOn(int broker) => _replicas.GetValueOrDefault(broker);

    public int LeadersOn(int broker) => _leaders.GetValueOrDefault(broker);

    public int OutOfSyncOn(int broker) => _outOfSync.GetValueOrDefault(broker);

    private static void Increment(Dictionary<int, int> counts, int broker) =>
        counts[broker] = counts.GetValueOrDefault(broker) + 1;

    private void Count(PartitionView partition)
    {
        if (partition.Leader is { } leader)
            Increment(_leaders, leader);
        foreach (var broker in partition.Replicas)
        {
            Increment(_replicas, broker);
            if (!partition.InSyncReplicas.Contains(broker))
                Increment(_outOfSync, broker);
        }
    }
}
