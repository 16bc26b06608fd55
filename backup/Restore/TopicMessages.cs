using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Topics;
using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>The topic requests of a restore. Pure.</summary>
internal static class TopicMessages
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    public static BrokerRequest<List<CreationResult>> Create(IReadOnlyCollection<NewTopic> topics, bool validateOnly) =>
        CreateTopicsMessage.Create(topics, Timeout, validateOnly);

    /// <param name="count">The new total number of partitions.</param>
    public static BrokerRequest<Error> AddPartitions(string topic, int count, bool validateOnly)
    {
        var request = CreatePartitionsMessage
            .Create([(topic, count)], Timeout, validateOnly)
            .Map(results =>
                results is [var only] ? only.Error : throw new IOException("the broker's response is malformed")
            );
        return request with { Operation = $"add partitions to topic {topic}" };
    }

    public static BrokerRequest<List<DeleteTopicsMessage.Result>> Delete(IEnumerable<LiveTopic> topics) =>
        DeleteTopicsMessage.ById(topics.Select(topic => topic.Id), Timeout);
}
