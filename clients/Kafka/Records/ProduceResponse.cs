using Confluent.Kafka;

namespace GitOpsKafka.Clients.Kafka.Records;

/// <summary>What a broker did with the batches of one request. Immutable.</summary>
/// <param name="Partitions">The error of each batch, or the offset of its first record.</param>
/// <param name="Throttle">How long the client must wait, because it exceeded a quota.</param>
internal sealed record ProduceResponse(
    IReadOnlyDictionary<PartitionId, (Error Error, long BaseOffset)> Partitions,
    TimeSpan Throttle
);
