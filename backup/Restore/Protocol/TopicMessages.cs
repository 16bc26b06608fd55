using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Adapters.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Protocol;

/// <summary>
/// CreateTopics version 5, CreatePartitions version 2 and DeleteTopics version 6. Each response has the result of
/// each topic. Pure. Source: https://kafka.apache.org/protocol#The_Messages_CreateTopics and the sections of the other
/// two requests.
/// </summary>
internal static class TopicMessages
{
    private const int TimeoutMs = 25_000;

    /// <param name="validateOnly">Whether Kafka only checks the request.</param>
    public static BrokerRequest<List<CreationResult>> Create(IReadOnlyCollection<NewTopic> topics, bool validateOnly) =>
        new(
            "create topics",
            new ApiRange(ApiKey.CreateTopics, 5, 5),
            version => WriteCreate(version, topics, validateOnly),
            static (_, bytes) => ReadCreated(bytes)
        );

    /// <param name="count">The new total number of partitions.</param>
    public static BrokerRequest<Error> AddPartitions(string topic, int count, bool validateOnly) =>
        new(
            $"add partitions to topic {topic}",
            new ApiRange(ApiKey.CreatePartitions, 2, 2),
            version =>
                new RequestWriter(ApiKey.CreatePartitions, version)
                    .ArrayLength(1)
                    .Text(topic)
                    .Int32(count)
                    .NullArray() // Kafka assigns the replicas
                    .NoTags()
                    .Int32(TimeoutMs)
                    .Boolean(validateOnly)
                    .NoTags()
                    .ToArray(),
            static (_, bytes) => ReadAdded(bytes)
        );

    /// <summary>Deletes topics by id, so that it never deletes a newer topic with the same name.</summary>
    public static BrokerRequest<List<(Guid TopicId, Error Error)>> Delete(IReadOnlyCollection<LiveTopic> topics) =>
        new(
            "delete topics",
            new ApiRange(ApiKey.DeleteTopics, 6, 6),
            version => WriteDelete(version, topics),
            static (_, bytes) => ReadDeleted(bytes)
        );

    private static byte[] WriteCreate(short version, IReadOnlyCollection<NewTopic> topics, bool validateOnly)
    {
        var request = new RequestWriter(ApiKey.CreateTopics, version).ArrayLength(topics.Count);
        foreach (var topic in topics)
        {
            request.Text(topic.Name).Int32(topic.Partitions).Int16((short)topic.ReplicationFactor);
            request.ArrayLength(0); // Kafka assigns the replicas
            request.ArrayLength(topic.Config.Count);
            foreach (var (key, value) in topic.Config)
                request.Text(key).Text(value).NoTags();
            request.NoTags();
        }

        return request.Int32(TimeoutMs).Boolean(validateOnly).NoTags().ToArray();
    }

    private static List<CreationResult> ReadCreated(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var results = new List<CreationResult>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var config = new Dictionary<string, string>(StringComparer.Ordinal);
            results.Add(new CreationResult(response.ReadString() ?? "", response.ReadItemError(), config));
            response.ReadInt32(); // partitions
            response.ReadInt16(); // replication factor
            for (var configs = response.ReadArrayLength(); configs > 0; configs--)
            {
                var key = response.ReadString() ?? "";
                if (response.ReadString() is { } value)
                    config[key] = value;
                response.ReadByte(); // read-only
                response.ReadByte(); // source
                response.ReadByte(); // sensitive
                response.SkipTaggedFields();
            }

            response.SkipTaggedFields();
        }

        return results;
    }

    private static Error ReadAdded(ReadOnlySpan<byte> bytes)
    {
        var response = ResponseReader.AtSingleResult(bytes);
        response.ReadUtf8(); // name
        return response.ReadItemError();
    }

    private static byte[] WriteDelete(short version, IReadOnlyCollection<LiveTopic> topics)
    {
        var request = new RequestWriter(ApiKey.DeleteTopics, version).ArrayLength(topics.Count);
        foreach (var topic in topics)
            request.Text(null).Uuid(topic.Id).NoTags();
        return request.Int32(TimeoutMs).NoTags().ToArray();
    }

    private static List<(Guid TopicId, Error Error)> ReadDeleted(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var results = new List<(Guid, Error)>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            response.ReadUtf8(); // name
            results.Add((response.ReadUuid(), response.ReadItemError()));
            response.SkipTaggedFields();
        }

        return results;
    }
}
