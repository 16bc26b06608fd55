using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>One topic. Immutable.</summary>
/// <param name="Groups">Null if the consumer groups are unknown.</param>
/// <param name="Partitions">Null if they are unknown. Empty if Kafka does not have the topic.</param>
/// <param name="HasLiveConfig">Whether <paramref name="Config"/> includes the values that Kafka reports.</param>
/// <param name="Backups">The KafkaBackups that select the topic; null if they are unknown.</param>
public sealed record TopicDetails(
    TopicColumns Figures,
    ImmutableArray<DataSourceProblem> Problems,
    TopicAccess Access,
    PagedList<GroupRow>? Groups,
    PagedList<PartitionRow>? Partitions,
    ImmutableArray<ConfigEntry> Config,
    bool HasLiveConfig,
    ImmutableArray<ResourceKey>? Backups
)
{
    /// <summary>The settings of a client; null if the viewer may see nothing of the cluster.</summary>
    public ConnectView? Connect { get; init; }

    /// <summary>Whether the groups and their lag are only those of the viewer's tenants.</summary>
    public bool OmitsGroups { get; init; }
}

/// <param name="Bytes">The size of the largest replica; null if it is unknown.</param>
public sealed record PartitionRow(PartitionView Partition, long? Bytes, string State, StatusLevel Level);
