using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Records;

/// <summary>
/// Metadata, version 12 (Kafka 3.1 and later), which returns topic ids and leader epochs. Pure. Source:
/// https://kafka.apache.org/protocol#The_Messages_Metadata.
/// </summary>
internal static class TopicIdsMessage
{
    private static readonly ApiRange Versions = new(ApiKey.Metadata, 12, 12);

    /// <param name="topics">Null for all topics, empty for none.</param>
    public static BrokerRequest<LiveCluster> Create(IReadOnlyCollection<string>? topics) =>
        new("describe topics", Versions, version => Write(version, topics), static (_, response) => Read(response));

    private static byte[] Write(short version, IReadOnlyCollection<string>? topics)
    {
        var request = new RequestWriter(Versions.Key, version);
        if (topics is null)
            request.NullArray();
        else
            request.ArrayLength(topics.Count);
        foreach (var topic in topics ?? [])
            request.Uuid(Guid.Empty).Text(topic).NoTags();
        // no topic auto-creation, and no authorized operations
        return request.Boolean(false).Boolean(false).NoTags().ToArray();
    }

    private static LiveCluster Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var brokers = new SortedDictionary<int, BrokerView>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var id = response.ReadInt32();
            brokers[id] = new BrokerView(id, response.ReadString() ?? "", response.ReadInt32(), response.ReadString());
            response.SkipTaggedFields();
        }

        // A broker that just started returns no brokers and no topics until it has received the cluster metadata.
        if (brokers.Count == 0)
            throw new IOException("the broker has not received the list of live brokers yet");
        var clusterId = response.ReadString() ?? "";
        response.ReadInt32(); // controller id
        var topics = new Dictionary<string, LiveTopic>(StringComparer.Ordinal);
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            if (ReadTopic(ref response, brokers) is { } topic)
                topics[topic.Name] = topic;
        }

        return new LiveCluster(clusterId, [.. brokers.Values], topics);
    }

    /// <returns>Null if the topic does not exist.</returns>
    private static LiveTopic? ReadTopic(ref ResponseReader response, SortedDictionary<int, BrokerView> brokers)
    {
        var error = response.ReadInt16();
        var name = response.ReadString() ?? "";
        var topicId = response.ReadUuid();
        var isInternal = response.ReadByte() != 0;
        var partitions = new List<LivePartition>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            response.ReadInt16(); // error code, which the leader also reveals
            var id = new PartitionId(name, response.ReadInt32());
            var leader = brokers.GetValueOrDefault(response.ReadInt32());
            var leaderEpoch = response.ReadInt32();
            var replicas = response.ReadInt32Array();
            var inSync = response.ReadInt32Array();
            response.ReadInt32Array(); // offline replicas
            response.SkipTaggedFields();
            partitions.Add(
                new LivePartition(topicId, id, leader, leaderEpoch, replicas.Length)
                {
                    ReplicaIds = replicas,
                    InSyncReplicaIds = inSync,
                }
            );
        }

        response.ReadInt32(); // authorized operations
        response.SkipTaggedFields();
        if ((ErrorCode)error == ErrorCode.UnknownTopicOrPart)
            return null;
        KafkaErrors.ThrowIfError($"describe topic {name}", error);
        return new LiveTopic(name, topicId, isInternal, [.. partitions.OrderBy(partition => partition.Id.Partition)]);
    }
}
