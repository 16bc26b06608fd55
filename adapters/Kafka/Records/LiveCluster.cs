using System.Collections.Immutable;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>The brokers and topics of a cluster, as one broker reports them. Immutable.</summary>
/// <param name="Topics">The requested topics that exist, by name.</param>
internal sealed record LiveCluster(
    string ClusterId,
    ImmutableArray<BrokerView> Brokers,
    IReadOnlyDictionary<string, LiveTopic> Topics
)
{
    /// <summary>Returns the current state of a partition, or null if its topic was deleted or recreated.</summary>
    public LivePartition? Find(Guid topicId, PartitionId partition) =>
        Topics.TryGetValue(partition.Topic, out var topic)
        && topic.Id == topicId
        && partition.Partition < topic.Partitions.Length
            ? topic.Partitions[partition.Partition]
            : null;
}
