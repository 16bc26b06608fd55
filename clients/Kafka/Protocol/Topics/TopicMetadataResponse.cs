using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>One topic in a Metadata response. Immutable.</summary>
/// <param name="Error">The reason why no partitions were returned; NoError if the topic exists.</param>
/// <param name="Partitions">The partitions, sorted by number.</param>
internal sealed record TopicMetadataResponse(
    string Name,
    ErrorCode Error,
    bool IsInternal,
    ImmutableArray<PartitionView> Partitions
)
{
    /// <summary>Empty if the broker or the topic has no topic ids.</summary>
    public required Guid Id { get; init; }

    /// <summary>The leader epoch of each of the <see cref="Partitions"/>.</summary>
    public required ImmutableArray<int> LeaderEpochs { get; init; }
}
