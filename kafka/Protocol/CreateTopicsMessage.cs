namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// CreateTopics, versions 5 to 7, which the controller serves. In the preferred version 5, a mutation
/// quota only delays the client. In later versions, Kafka fails the topics that exceed it. Pure. Source: KIP-599 and
/// https://kafka.apache.org/protocol#The_Messages_CreateTopics.
/// </summary>
internal static class CreateTopicsMessage
{
    /// <param name="timeout">How long the controller may take.</param>
    /// <param name="validateOnly">Whether Kafka only checks the request.</param>
    public static BrokerRequest<List<CreationResult>> Create(
        IReadOnlyCollection<NewTopic> topics,
        TimeSpan timeout,
        bool validateOnly
    ) =>
        new(
            "create topics",
            new ApiRange(ApiKey.CreateTopics, 5, 7) { Preferred = 5 },
            version => Write(version, topics, timeout, validateOnly),
            static (version, bytes) => Read(version, bytes)
        );

    private static byte[] Write(
        short version,
        IReadOnlyCollection<NewTopic> topics,
        TimeSpan timeout,
        bool validateOnly
    )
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

        return request.Int32((int)timeout.TotalMilliseconds).Boolean(validateOnly).NoTags().ToArray();
    }

    private static List<CreationResult> Read(short version, ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var results = new List<CreationResult>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            var config = new Dictionary<string, string>(StringComparer.Ordinal);
            var name = response.ReadString() ?? "";
            if (version >= 7)
                response.ReadUuid(); // topic id
            results.Add(new CreationResult(name, response.ReadItemError(), config));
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
}
