namespace GitOpsKafka.Core.Observation;

/// <summary>What ZooKeeper stores about a Kafka cluster and its migration to KRaft. Immutable.</summary>
/// <param name="ClusterId">Null before the first broker has started.</param>
/// <param name="Brokers">The IDs of the running brokers that are in ZooKeeper mode, in ascending order.</param>
public sealed record ZooKeeperView(string? ClusterId, ImmutableArray<int> Brokers)
{
    /// <summary>Whether the node <c>/migration</c> exists. The active KRaft controller creates it.</summary>
    public bool HasMigrationState { get; init; }

    /// <summary>
    /// The last offset of the metadata log that ZooKeeper has; null until the metadata has been copied.
    /// </summary>
    public long? MigratedOffset { get; init; }

    /// <summary>
    /// Whether a KRaft controller holds <c>/controller</c>, so that no broker can become the controller.
    /// </summary>
    public bool HasKRaftController { get; init; }
}
