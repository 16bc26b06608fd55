using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka.Records;

namespace GitOpsKafka.Kafka.Protocol;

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
        new(
            Operation,
            Versions,
            version => Write(version, topics),
            static (version, response) => ReadResponse(version, response)
        );

    /// <summary>Creates a request for the leaders of partitions. It fails if a topic exists but has an error.</summary>
    /// <inheritdoc cref="Create"/>
    public static BrokerRequest<LiveCluster> ForLeaders(IReadOnlyCollection<string>? topics) =>
        new(
            "describe topics",
            Versions,
            version => Write(version, topics),
            static (version, response) => LiveCluster.Of(ReadResponse(version, response))
        );

    /// <summary>Like <see cref="ForLeaders"/>, but it needs Kafka 3.1, which can also fetch by topic id.</summary>
    public static BrokerRequest<LiveCluster> WithTopicIds(IReadOnlyCollection<string>? topics) =>
        ForLeaders(topics) with
        {
            Versions = Versions with { MinVersion = 12 },
            Read = static (version, response) => RequireIds(LiveCluster.Of(ReadResponse(version, response))),
        };

    private static LiveCluster RequireIds(LiveCluster cluster)
    {
        if (cluster.Topics.Count == 0 || cluster.Topics.Values.Any(topic => topic.Id != Guid.Empty))
            return cluster;
        throw new ServerApiException(
            isRejection: true,
            "the topics have no IDs; set inter.broker.protocol.version to 2.8 or later"
        );
    }

    private static byte[] Write(short version, IReadOnlyCollection<string>? topics)
    {
        var request = new RequestWriter(Versions.Key, version);
        if (topics is null)
            request.NullArray();
        else
            request.ArrayLength(topics.Count);
        foreach (var topic in topics ?? [])
        {
            if (version >= 10)
                request.Uuid(Guid.Empty);
            request.Text(topic).NoTags();
        }

        request.Boolean(false); // no auto-creation
        if (version <= 10)
            request.Boolean(false); // no authorized operations for the cluster
        return request.Boolean(false).NoTags().ToArray(); // no authorized operations for topics
    }

    private static MetadataView ReadResponse(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes, Versions.Key.IsFlexible(version));
        response.ReadInt32(); // throttle time
        var brokers = new List<BrokerView>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
            brokers.Add(ReadBroker(ref response));
        // A broker that just started returns an empty list until it has received the cluster metadata.
        if (brokers.Count == 0)
            throw new IOException("the broker has not received the list of live brokers yet");
        var (clusterId, controllerId) = (response.ReadString() ?? "", response.ReadInt32());
        var topics = new List<TopicMetadataResponse>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
            topics.Add(ReadTopic(version, ref response));
        return new MetadataView(
            new KafkaView(clusterId, controllerId < 0 ? null : controllerId, [.. brokers.OrderBy(broker => broker.Id)]),
            [.. topics]
        );
    }

    private static BrokerView ReadBroker(ref ResponseReader response)
    {
        var broker = new BrokerView(
            response.ReadInt32(),
            response.ReadString() ?? "",
            response.ReadInt32(),
            response.ReadString() is { Length: > 0 } rack ? rack : null
        );
        response.SkipTaggedFields();
        return broker;
    }

    private static TopicMetadataResponse ReadTopic(short version, ref ResponseReader response)
    {
        var error = (ErrorCode)response.ReadInt16();
        var name = response.ReadString() ?? "";
        var id = version >= 10 ? response.ReadUuid() : Guid.Empty;
        var isInternal = response.ReadByte() != 0;
        var partitions = new List<(PartitionView View, int LeaderEpoch)>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
            partitions.Add(ReadPartition(ref response));
        response.ReadInt32(); // authorized operations
        response.SkipTaggedFields();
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
        response.SkipTaggedFields();
        return (partition, leaderEpoch);
    }
}
