namespace GitOpsKafka.Clients.Kafka.Protocol.Users;

/// <summary>The quotas of one entity, with the names of the Kafka protocol. Immutable.</summary>
/// <param name="Entity">The name for each entity type, such as <c>user</c>. A null name is the default.</param>
/// <param name="Limits">The value of each limit, such as <c>producer_byte_rate</c>.</param>
internal sealed record LiveQuota(
    IReadOnlyDictionary<string, string?> Entity,
    IReadOnlyDictionary<string, double> Limits
);
