using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>Lists KafkaTopics with their size and the lag of their consumers. Thread-safe.</summary>
public sealed class TopicListQuery(LiveResources resources, KafkaStatePoller kafka, ConsumerGroups groups)
    : ResourceListQuery<KafkaTopic, TopicColumns>(resources, KafkaTopic.KindName)
{
    protected override IReadOnlyDictionary<string, Func<TopicColumns, IComparable?>> SortKeys { get; } =
        new Dictionary<string, Func<TopicColumns, IComparable?>>
        {
            ["partitions"] = topic => topic.Partitions,
            ["replicas"] = topic => topic.ReplicationFactor,
            ["size"] = topic => topic.Bytes,
            ["groups"] = topic => topic.Groups,
            ["lag"] = topic => topic.LagRecords,
            ["lagSeconds"] = topic => topic.LagSeconds,
        };

    protected override TopicColumns Describe(Viewer viewer, KafkaTopic resource, ResourceEntry entry) =>
        entry.Parent is { } cluster
            ? TopicColumns.Of(
                resource,
                kafka.StateOf(viewer, cluster),
                groups.SnapshotOf(viewer, cluster, resource.TopicName)
            )
            : TopicColumns.Of(resource, ClusterState.Unknown, null);

    protected override string? SearchTextOf(KafkaTopic resource) => resource.Spec.TopicName;

    protected override IEnumerable<DataSourceProblem?> ProblemsOf(Viewer viewer, IEnumerable<ResourceKey> parents) =>
        from cluster in parents
        select kafka.ProblemOf(viewer, cluster, "Topic sizes", kafka.StateOf(viewer, cluster).Disks)
            ?? groups.ProblemOf(viewer, cluster);
}
