namespace GitOpsKafka.Kafka.Protocol;

/// <summary>A topic to create. Immutable.</summary>
internal sealed record NewTopic(
    string Name,
    int Partitions,
    int ReplicationFactor,
    IReadOnlyDictionary<string, string> Config
);
