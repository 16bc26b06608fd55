namespace GitOpsKafka.Core.Contracts;

/// <summary>The error for one partition in a request that covers many partitions. Immutable.</summary>
/// <param name="Code">The Kafka error code. Source: https://kafka.apache.org/protocol#protocol_error_codes.</param>
/// <param name="Message">A one-line description.</param>
public sealed record PartitionError(PartitionId Partition, int Code, string Message);
