using Confluent.Kafka;
using GitOpsKafka.Adapters.Kafka.Protocol;
using GitOpsKafka.Adapters.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Protocol;

/// <summary>
/// The topic requests of a restore. It creates topics and partitions with the versions in which a quota delays the
/// client and fails no topic (KIP-599). Pure.
/// </summary>
internal static class TopicMessages
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(25);

    public static BrokerRequest<List<CreationResult>> Create(IReadOnlyCollection<NewTopic> topics, bool validateOnly) =>
        CreateTopicsMessage.Create(topics, Timeout, validateOnly).UpTo(5);

    /// <param name="count">The new total number of partitions.</param>
    public static BrokerRequest<Error> AddPartitions(string topic, int count, bool validateOnly)
    {
        var request = CreatePartitionsMessage
            .Create([(topic, count)], Timeout, validateOnly)
            .UpTo(2)
            .Map(results =>
                results is [var only] ? only.Error : throw new IOException("the broker's response is malformed")
            );
        return request with { Operation = $"add partitions to topic {topic}" };
    }

    public static BrokerRequest<List<DeleteTopicsMessage.Result>> Delete(IEnumerable<LiveTopic> topics) =>
        DeleteTopicsMessage.ById(topics.Select(topic => topic.Id), Timeout);
}
