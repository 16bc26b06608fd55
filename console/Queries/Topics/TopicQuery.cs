using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>Describes one KafkaTopic. Thread-safe.</summary>
public sealed class TopicQuery(
    ResourceViewQuery views,
    LiveResources resources,
    KafkaStatePoller kafka,
    ConsumerGroups groups
)
{
    private const int PageSize = 12;

    private readonly TopicAccessQuery _access = new(resources, kafka);
    private readonly GroupListQuery _groups = new(resources, groups);

    /// <returns>Null if the topic does not exist or the viewer may not read it.</returns>
    /// <exception cref="InvalidQueryException">The list of groups has no such column.</exception>
    public ResourceView<TopicDetails>? Run(ViewRequest request) =>
        views.Run<KafkaTopic, TopicDetails>(request, (topic, _) => Describe(request, topic));

    private static PagedList<PartitionRow>? PartitionsOf(string topic, ClusterState state, ViewRequest request)
    {
        if (state.Layout.Value is not { } layout)
            return null;
        var moving = (state.Reassignments.Value ?? []).Select(move => move.Partition).ToHashSet();
        return request
            .PageOf("partitionPage", layout.PartitionsOf(topic), PageSize)
            .Map(health =>
            {
                var id = new PartitionId(topic, health.Partition.Id);
                var (name, level) = Classify(health, moving.Contains(id));
                return new PartitionRow(health.Partition, state.Disks.Value?.BytesOf(id), name, level);
            });
    }

    private static (string State, StatusLevel Level) Classify(PartitionHealth health, bool isMoving) =>
        health switch
        {
            { IsOffline: true } => ("offline", StatusLevel.Error),
            { IsUnderMinIsr: true } => ("under min ISR", StatusLevel.Error),
            _ when isMoving => ("moving", StatusLevel.Neutral),
            { IsUnderReplicated: true } => ("under-replicated", StatusLevel.Warning),
            _ => ("in sync", StatusLevel.Success),
        };

    private TopicDetails Describe(ViewRequest request, KafkaTopic topic)
    {
        var viewer = request.Viewer;
        var cluster = topic.ClusterKey;
        var name = topic.TopicName;
        var scope = ClusterScope.Of(resources, viewer, cluster);
        var isGranted = scope?.HasTopic(name) == true;

        // The page shows only the parts of the state that belong to this topic.
        var state = kafka.Watch(isGranted ? Viewer.Unrestricted : viewer, cluster, name);
        var liveConfig = state.ViewedTopics.Value?.GetValueOrDefault(name)?.Config;
        return new TopicDetails(
            TopicColumns.Of(topic, state, groups.SnapshotOf(viewer, cluster, name)),
            [.. ProblemsOf(viewer, cluster, state, isGranted).OfType<DataSourceProblem>()],
            _access.Run(request, cluster, name),
            _groups.OfTopic(viewer, cluster, name, request.List with { PageSize = PageSize }),
            PartitionsOf(name, state, request),
            ConfigEntry.Of(topic.Spec.Config, liveConfig),
            HasLiveConfig: liveConfig is not null,
            BackupsOf(viewer, topic)
        )
        {
            Connect = ConnectQuery.ForTopic(resources, request, topic),
            OmitsGroups = scope is { IsWhole: false },
        };
    }

    /// <summary>If Kafka is unavailable, one problem stands for all parts.</summary>
    private DataSourceProblem?[] ProblemsOf(Viewer viewer, ResourceKey cluster, ClusterState state, bool isGranted)
    {
        if (
            kafka.ProblemOf(viewer, cluster, "Partitions, ACLs and consumer groups", state.Layout, isGranted) is
            { } unavailable
        )
            return [unavailable];
        return
        [
            kafka.ProblemOf(viewer, cluster, "Topic sizes", state.Disks, isGranted),
            kafka.ProblemOf(viewer, cluster, "ACLs", state.Users, isGranted),
            state.ViewedTopics.Error is null
                ? null
                : kafka.ProblemOf(viewer, cluster, "Topic settings", state.ViewedTopics, isGranted),
            groups.ProblemOf(viewer, cluster),
        ];
    }

    private ImmutableArray<ResourceKey>? BackupsOf(Viewer viewer, KafkaTopic topic)
    {
        var @namespace = topic.ClusterKey.Namespace;
        if (!viewer.CanRead(KafkaBackup.KindName, @namespace))
            return null;
        if (resources.Observe(@namespace, ResourceKinds.Backups) is not { } observed)
            return null;
        var backups = BackupCoverage.BackupsOf(topic.ClusterKey, topic.TopicName, observed);
        return ImmutableArray.CreateRange(backups, backup => backup.Key);
    }
}
