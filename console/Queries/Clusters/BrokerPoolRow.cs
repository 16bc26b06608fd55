namespace GitOpsKafka.Queries.Clusters;

/// <summary>One pool of brokers. The property names are a stable interface. Immutable.</summary>
/// <param name="Name">The name of the pool, or <c>spec.brokers</c>.</param>
/// <param name="Brokers">The IDs of the brokers that have a pod, including those that are being drained.</param>
/// <param name="Storage">The sizes and classes of the volumes; null if the pool was removed from the spec.</param>
public sealed record BrokerPoolRow(string Name, int Desired, int Ready, ImmutableArray<int> Brokers, string? Storage);
