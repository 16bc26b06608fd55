namespace GitOpsKafka.Core.Contracts;

/// <summary>A member of a consumer group. The client chooses its ids, so they can be any text. Immutable.</summary>
/// <param name="InstanceId">Null unless the member is static.</param>
/// <param name="Partitions">The assigned partitions. Empty during some rebalances.</param>
public sealed record GroupMember(
    string Id,
    string? InstanceId,
    string ClientId,
    string Host,
    ImmutableArray<PartitionId> Partitions
);
