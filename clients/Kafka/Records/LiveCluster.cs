using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>The brokers and topics of a cluster, as one broker reports them. Immutable.</summary>
/// <param name="Topics">The requested topics that exist, by name.</param>
internal sealed record LiveCluster(
    string ClusterId,
    ImmutableArray<BrokerView> Brokers,
    IReadOnlyDictionary<string, LiveTopic> Topics
)
{
    /// <exception cref="ServerApiException">An existing topic has an error.</exception>
    public static LiveCluster Of(MetadataView metadata)
    {
        var brokers = metadata.Cluster.Brokers.ToLookup(broker => (int?)broker.Id);
        var topics = new Dictionary<string, LiveTopic>(StringComparer.Ordinal);
        foreach (var topic in metadata.Topics.Where(topic => topic.Error != ErrorCode.UnknownTopicOrPart))
        {
            KafkaErrors.ThrowIfError($"describe topic {topic.Name}", (short)topic.Error);
            var partitions = topic.Partitions.Zip(topic.LeaderEpochs, (view, epoch) =>
                new LivePartition(
                    topic.Id,
                    new PartitionId(topic.Name, view.Id),
                    brokers[view.Leader].FirstOrDefault(),
                    epoch,
                    view.Replicas.Length
                )
                {
                    ReplicaIds = view.Replicas,
                    InSyncReplicaIds = view.InSyncReplicas,
                }
            );
            topics[topic.Name] = new LiveTopic(topic.Name, topic.Id, topic.IsInternal, [.. partitions]);
        }

        return new LiveCluster(metadata.Cluster.ClusterId, metadata.Cluster.Brokers, topics);
    }

    /// <summary>Returns the current state of a partition, or null if its topic was deleted or recreated.</summary>
    public LivePartition? Find(Guid topicId, PartitionId partition) =>
        Topics.TryGetValue(partition.Topic, out var topic)
        && topic.Id == topicId
        && partition.Number < topic.Partitions.Length
            ? topic.Partitions[partition.Number]
            : null;
}
