namespace GitOpsKafka.Core.Observation;

/// <summary>The limits at which Kafka deletes the records of a topic, including inherited ones. Immutable.</summary>
/// <param name="Age">Null if the topic does not delete records by age.</param>
/// <param name="Bytes">The size of a partition; null if the topic does not delete records by size.</param>
/// <param name="Compacts">Whether Kafka deletes the older records of each key.</param>
public sealed record RetentionLimits(TimeSpan? Age, long? Bytes, bool Compacts);
