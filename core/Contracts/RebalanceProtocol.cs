namespace GitOpsKafka.Core.Contracts;

/// <summary>The rebalance protocol of a consumer group.</summary>
public enum RebalanceProtocol
{
    /// <summary>The original protocol. Consumers that assign their partitions themselves also have it.</summary>
    Classic,

    /// <summary>The consumer protocol of KIP-848.</summary>
    Consumer,

    /// <summary>The Kafka Streams protocol of KIP-1071.</summary>
    Streams,
}
