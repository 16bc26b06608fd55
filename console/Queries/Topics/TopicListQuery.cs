using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>Lists KafkaTopics with their size and the lag of their consumers. Thread-safe.</summary>
public sealed class TopicListQuery(LiveResources resources, KafkaStatePoller kafka, ConsumerGroups groups)
    : ResourceListQuery<KafkaTopic, TopicColumns>(resources, KafkaTopic.KindName)
{
    private readonly LiveResources _resources = resources;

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
                kafka.StateOf(ReaderOf(viewer, cluster, resource.TopicName), cluster),
                groups.SnapshotOf(viewer, cluster, resource.TopicName)
            )
            : TopicColumns.Of(resource, ClusterState.Unknown, null);

    protected override string? SearchTextOf(KafkaTopic resource) => resource.Spec.TopicName;

    protected override IEnumerable<DataSourceProblem?> ProblemsOf(Viewer viewer, IEnumerable<ResourceKey> parents) =>
        from cluster in parents
        let isGranted = ClusterScope.Of(_resources, viewer, cluster) is not null
        let disks = kafka.StateOf(isGranted ? Viewer.Unrestricted : viewer, cluster).Disks
        select kafka.ProblemOf(viewer, cluster, "Topic sizes", disks, isGranted) ?? groups.ProblemOf(viewer, cluster);

    /// <summary>A row has only the figures of its own topic, so a grant for that topic is enough.</summary>
    private Viewer ReaderOf(Viewer viewer, ResourceKey cluster, string topic) =>
        !viewer.CanRead(cluster) && ClusterScope.Of(_resources, viewer, cluster)?.HasTopic(topic) == true
            ? Viewer.Unrestricted
            : viewer;
}
