namespace GitOpsKafka.Clients.Kafka.Protocol.Topics;

/// <summary>A topic to create. Immutable.</summary>
internal sealed record NewTopic(
    string Name,
    int Partitions,
    int ReplicationFactor,
    IReadOnlyDictionary<string, string> Config
);
