using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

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
            request =>
            {
                // Kafka assigns the replicas.
                request.ArrayOf(topics, topic => request.Text(topic.Name).Int32(topic.Count).NullArray());
                request.Milliseconds(timeout).Boolean(validateOnly);
            },
            static (ref response) => response.ReadArray((ref item) => (item.ReadString() ?? "", item.ReadItemError()))
        );
}
