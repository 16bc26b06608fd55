using System.Collections.Immutable;
using Confluent.Kafka;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// Metadata, version 9 (Kafka 2.4 and later), which returns the brokers and the topics with their partitions. The
/// request never auto-creates a missing topic. Pure. Source: https://kafka.apache.org/protocol#The_Messages_Metadata.
/// </summary>
internal static class MetadataMessage
{
    private const string Operation = "describe brokers and topics";

    private static readonly ApiRange Versions = new(ApiKey.Metadata, 9, 9);

    /// <param name="topics">Null for all topics, empty for none.</param>
    public static BrokerRequest<MetadataView> Create(IReadOnlyCollection<string>? topics) =>
        new(Operation, Versions, version => Write(version, topics), static (_, response) => ReadResponse(response));

    private static byte[] Write(short version, IReadOnlyCollection<string>? topics)
    {
        var request = new RequestWriter(Versions.Key, version);
        if (topics is null)
            request.NullArray();
        else
            request.ArrayLength(topics.Count);
        foreach (var topic in topics ?? [])
            request.Text(topic).NoTags();
        // no topic auto-creation, and no authorized operations for the cluster or for topics
        return request.Boolean(false).Boolean(false).Boolean(false).NoTags().ToArray();
    }

    private static MetadataView ReadResponse(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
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
            topics.Add(ReadTopic(ref response));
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

    private static TopicMetadataResponse ReadTopic(ref ResponseReader response)
    {
        var (error, name, isInternal, partitions) = (
            (ErrorCode)response.ReadInt16(),
            response.ReadString() ?? "",
            response.ReadByte() != 0,
            new List<PartitionView>()
        );
        for (var count = response.ReadArrayLength(); count > 0; count--)
            partitions.Add(ReadPartition(ref response));
        response.ReadInt32(); // authorized operations
        response.SkipTaggedFields();
        return new TopicMetadataResponse(name, error, isInternal, [.. partitions.OrderBy(partition => partition.Id)]);
    }

    private static PartitionView ReadPartition(ref ResponseReader response)
    {
        response.ReadInt16(); // error code, which the leader and the replicas also reveal
        var (id, leader) = (response.ReadInt32(), response.ReadInt32());
        response.ReadInt32(); // leader epoch
        var partition = new PartitionView(
            id,
            leader < 0 ? null : leader,
            response.ReadInt32Array(),
            response.ReadInt32Array()
        );
        response.ReadInt32Array(); // offline replicas
        response.SkipTaggedFields();
        return partition;
    }
}
