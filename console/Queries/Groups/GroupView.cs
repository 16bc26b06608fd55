using GitOpsKafka.Queries.Charts;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Groups;

/// <summary>One consumer group. Immutable.</summary>
/// <param name="Details">Null if it is not known whether the group exists.</param>
public sealed record GroupView(
    ResourceKey Cluster,
    string Id,
    ImmutableArray<DataSourceProblem> Problems,
    GroupDetails? Details
);

/// <param name="Charts">The lag since the console started, for at most 60 polls.</param>
/// <param name="Members">Null if they are unknown.</param>
public sealed record GroupDetails(
    GroupRow Summary,
    RebalanceProtocol Protocol,
    DateTimeOffset? ObservedAt,
    ImmutableArray<TimeChart> Charts,
    PagedList<GroupTopic> Topics,
    PagedList<GroupPartition> Partitions,
    PagedList<GroupMemberRow>? Members
);

/// <param name="Resource">The KafkaTopic; null if there is none that the viewer may read.</param>
/// <param name="RetentionMarginSeconds">The time until retention can delete the oldest unread record.</param>
/// <param name="ExpiredRecords">The number of records that retention deleted before the group read them.</param>
public sealed record GroupTopic(
    string Name,
    ResourceKey? Resource,
    long? LagRecords,
    double? LagSeconds,
    double? RetentionMarginSeconds,
    long ExpiredRecords
);

/// <param name="ClientId">The client ID of the member that consumes the partition; null if none does.</param>
public sealed record GroupPartition(
    string Topic,
    int Partition,
    long? CommittedOffset,
    long? EndOffset,
    long? LagRecords,
    double? LagSeconds,
    string? ClientId
);

public sealed record GroupMemberRow(string Id, string? InstanceId, string ClientId, string Host, int Partitions);
