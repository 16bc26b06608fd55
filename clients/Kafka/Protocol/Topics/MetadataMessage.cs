using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>
/// Metadata, versions 8 to 12, which returns the brokers and the topics with their partitions. The request never
/// auto-creates a missing topic. Pure. Source: https://kafka.apache.org/protocol#The_Messages_Metadata.
/// </summary>
internal static class MetadataMessage
{
    private const string Operation = "describe brokers and topics";

    private static readonly ApiRange Versions = new(ApiKey.Metadata, 8, 12);

    /// <param name="topics">Null for all topics, empty for none.</param>
    public static BrokerRequest<MetadataView> Create(IReadOnlyCollection<string>? topics) =>
        new(Operation, Versions, request => Write(request, topics), ReadResponse);

    /// <summary>Creates a request for the leaders of partitions. It fails if a topic exists but has an error.</summary>
    /// <inheritdoc cref="Create"/>
    public static BrokerRequest<LiveCluster> ForLeaders(IReadOnlyCollection<string>? topics) =>
        (Create(topics) with { Operation = "describe topics" }).Map(LiveCluster.Of);

    /// <summary>Like <see cref="ForLeaders"/>, but it needs Kafka 3.1, which can also fetch by topic id.</summary>
    public static BrokerRequest<LiveCluster> WithTopicIds(IReadOnlyCollection<string>? topics) =>
        (ForLeaders(topics) with { Versions = Versions with { MinVersion = 12 } }).Map(RequireIds);

    private static LiveCluster RequireIds(LiveCluster cluster)
    {
        if (cluster.Topics.Count == 0 || cluster.Topics.Values.Any(topic => topic.Id != Guid.Empty))
            return cluster;
        throw new ServerApiException(
            isRejection: true,
            "the topics have no IDs; set inter.broker.protocol.version to 2.8 or later"
        );
    }

    private static void Write(RequestWriter request, IReadOnlyCollection<string>? topics)
    {
        if (topics is null)
            request.NullArray();
        else
            request.ArrayLength(topics.Count);
        foreach (var topic in topics ?? [])
        {
            if (request.Version >= 10)
                request.Uuid(Guid.Empty);
            request.Text(topic).NoTags();
        }

        request.Boolean(false); // no auto-creation
        if (request.Version <= 10)
            request.Boolean(false); // no authorized operations for the cluster
        request.Boolean(false); // no authorized operations for topics
    }

    private static MetadataView ReadResponse(ref ResponseReader response)
    {
        var brokers = response.ReadArray(ReadBroker);
        // A broker that just started returns an empty list until it has received the cluster metadata.
        if (brokers.Count == 0)
            throw new IOException("the broker has not received the list of live brokers yet");
        var (clusterId, controllerId) = (response.ReadString() ?? "", response.ReadInt32());
        var topics = response.ReadArray(ReadTopic);
        return new MetadataView(
            new KafkaView(clusterId, controllerId < 0 ? null : controllerId, [.. brokers.OrderBy(broker => broker.Id)]),
            [.. topics]
        );
    }

    private static BrokerView ReadBroker(ref ResponseReader response) =>
        new(
            response.ReadInt32(),
            response.ReadString() ?? "",
            response.ReadInt32(),
            response.ReadString() is { Length: > 0 } rack ? rack : null
        );

    private static TopicMetadataResponse ReadTopic(ref ResponseReader response)
    {
        var error = (ErrorCode)response.ReadInt16();
        var name = response.ReadString() ?? "";
        var id = response.Version >= 10 ? response.ReadUuid() : Guid.Empty;
        var isInternal = response.ReadByte() != 0;
        var partitions = response.ReadArray(ReadPartition);
        response.ReadInt32(); // authorized operations
        partitions.Sort((first, second) => first.View.Id.CompareTo(second.View.Id));
        return new TopicMetadataResponse(name, error, isInternal, [.. partitions.Select(partition => partition.View)])
        {
            Id = id,
            LeaderEpochs = [.. partitions.Select(partition => partition.LeaderEpoch)],
        };
    }

    private static (PartitionView View, int LeaderEpoch) ReadPartition(ref ResponseReader response)
    {
        response.ReadInt16(); // error code, which the leader and the replicas also reveal
        var (id, leader) = (response.ReadInt32(), response.ReadInt32());
        var leaderEpoch = response.ReadInt32();
        var partition = new PartitionView(
            id,
            leader < 0 ? null : leader,
            response.ReadInt32Array(),
            response.ReadInt32Array()
        );
        response.ReadInt32Array(); // offline replicas
        return (partition, leaderEpoch);
    }
}
