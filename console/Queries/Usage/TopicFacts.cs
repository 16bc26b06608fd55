namespace GitOpsKafka.Queries.Usage;

/// <summary>What Kafka reports about the use of one topic. A null value is unknown. Immutable.</summary>
/// <param name="Bytes">The size of all replicas on the brokers' disks.</param>
/// <param name="RecordsPerSecond">The rate of writes in the last hour.</param>
/// <param name="IsWritten">Whether a record was written during the idle time.</param>
/// <param name="IsRead">Whether a group has consumed the topic during the idle time.</param>
public sealed record TopicFacts(int Partitions, long? Bytes, double? RecordsPerSecond, bool? IsWritten, bool? IsRead);

/// <summary>The topics of one cluster by name. Immutable.</summary>
/// <param name="Topics">Null if Kafka did not respond.</param>
/// <param name="Problem">Why all or some of the values are unknown; null if no request failed.</param>
public sealed record UsageFacts(IReadOnlyDictionary<string, TopicFacts>? Topics, string? Problem);
