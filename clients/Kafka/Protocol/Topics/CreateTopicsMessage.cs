namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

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
            request =>
                request.ArrayOf(topics, topic => Write(request, topic)).Milliseconds(timeout).Boolean(validateOnly),
            static (ref response) => response.ReadArray(ReadTopic)
        );

    private static void Write(RequestWriter request, NewTopic topic)
    {
        request.Text(topic.Name).Int32(topic.Partitions).Int16((short)topic.ReplicationFactor);
        request.ArrayLength(0); // Kafka assigns the replicas
        request.ArrayOf(topic.Config, setting => request.Text(setting.Key).Text(setting.Value));
    }

    private static CreationResult ReadTopic(ref ResponseReader response)
    {
        var name = response.ReadString() ?? "";
        if (response.Version >= 7)
            response.ReadUuid(); // topic id
        var error = response.ReadItemError();
        response.ReadInt32(); // partitions
        response.ReadInt16(); // replication factor
        var config = new Dictionary<string, string>(StringComparer.Ordinal);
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

        return new CreationResult(name, error, config);
    }
}
