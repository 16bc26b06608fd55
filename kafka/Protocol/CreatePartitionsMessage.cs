using Confluent.Kafka;

namespace GitOpsKafka.Kafka.Protocol;

/// <summary>
/// CreatePartitions, versions 2 and 3, which the controller serves. In the preferred version 2, a mutation
/// quota only delays the client. In later versions, Kafka fails the topics that exceed it. Pure. Source: KIP-599 and
/// https://kafka.apache.org/protocol#The_Messages_CreatePartitions.
/// </summary>
internal static class CreatePartitionsMessage
{
    /// <param name="topics">The new total number of partitions of each topic.</param>
    /// <inheritdoc cref="CreateTopicsMessage.Create"/>
    public static BrokerRequest<List<(string Topic, Error Error)>> Create(
        IReadOnlyCollection<(string Name, int Count)> topics,
        TimeSpan timeout,
        bool validateOnly
    ) =>
        new(
            "add partitions",
            new ApiRange(ApiKey.CreatePartitions, 2, 3) { Preferred = 2 },
            version => Write(version, topics, timeout, validateOnly),
            static (_, bytes) => Read(bytes)
        );

    private static byte[] Write(
        short version,
        IReadOnlyCollection<(string Name, int Count)> topics,
        TimeSpan timeout,
        bool validateOnly
    )
    {
        var request = new RequestWriter(ApiKey.CreatePartitions, version).ArrayLength(topics.Count);
        foreach (var (name, count) in topics)
            request.Text(name).Int32(count).NullArray().NoTags(); // Kafka assigns the replicas
        return request.Int32((int)timeout.TotalMilliseconds).Boolean(validateOnly).NoTags().ToArray();
    }

    private static List<(string Topic, Error Error)> Read(ReadOnlySpan<byte> bytes)
    {
        var response = new ResponseReader(bytes);
        response.ReadInt32(); // throttle time
        var results = new List<(string, Error)>();
        for (var count = response.ReadArrayLength(); count > 0; count--)
        {
            results.Add((response.ReadString() ?? "", response.ReadItemError()));
            response.SkipTaggedFields();
        }

        return results;
    }
}
