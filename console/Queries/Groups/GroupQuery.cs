using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Charts;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Groups;

/// <summary>Describes one consumer group. Thread-safe.</summary>
public sealed class GroupQuery(LiveResources resources, ConsumerGroups groups)
{
    private const int ShortPageSize = 20;

    private static readonly Dictionary<string, Func<GroupPartition, IComparable?>> SortKeys = new()
    {
        ["partition"] = partition => (partition.Topic, partition.Partition),
        ["lag"] = partition => partition.LagRecords,
        ["lagSeconds"] = partition => partition.LagSeconds,
        ["client"] = partition => partition.ClientId,
    };

    /// <param name="request">Its parameters for a list apply to the partitions.</param>
    /// <returns>Null if the group does not exist, or the viewer may not see it.</returns>
    /// <exception cref="InvalidQueryException">The partitions have no such column.</exception>
    public GroupView? Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var id = request.RawQuery("group")
            ?? throw new InvalidQueryException(
                "group: the parameter is missing. Set it to the ID of a consumer group."
            );
        var cluster = request.Resource(KafkaCluster.KindName);
        var scope = LiveClusters
            .KindNames.Select(kind =>
                ClusterScope.Of(resources, viewer, ResourceKey.Of(kind, cluster.Namespace, cluster.Name))
            )
            .FirstOrDefault(found => found?.HasGroup(id) == true);
        if (scope is null)
            return viewer.CanRead(cluster) && resources.ProblemOf(LiveClusters.KindNames) is { } unknown
                ? new(cluster, id, [unknown], null)
                : null;

        cluster = scope.Cluster.Key;
        var problem = groups.ProblemOf(viewer, cluster);
        var snapshot = groups.SnapshotOf(viewer, cluster);
        if (snapshot?.Groups.GetValueOrDefault(id) is not { } lag)
            return problem is null ? null : new GroupView(cluster, id, [problem], null);
        if (lag.Problem is not null)
            problem = new DataSourceProblem("Offsets of this group", $"They are unknown: {lag.Problem.TrimEnd('.')}.");
        var history = groups.HistoryOf(viewer, cluster);
        var details = new GroupDetails(
            GroupRow.Of(cluster, lag, history),
            lag.Protocol,
            snapshot.ObservedAt,
            [.. new[] { history.RecordsOf(id), history.SecondsOf(id) }.OfType<TimeChart>()],
            TopicsOf(request, cluster, lag),
            PartitionsOf(lag, request.List),
            MembersOf(lag, request)
        );
        return new GroupView(cluster, id, problem is null ? [] : [problem], details);
    }

    private static PagedList<GroupPartition> PartitionsOf(GroupLag lag, ListRequest request)
    {
        var order = request.Sort ?? new SortOrder("partition");
        var rows =
            from topic in lag.Topics
            from partition in topic.Partitions
            select new GroupPartition(
                topic.Topic,
                partition.Number,
                partition.Committed,
                partition.Offsets?.End,
                partition.Records,
                partition.Seconds,
                partition.Member?.ClientId
            );
        return request.PageOf(order.Apply(rows, SortKeys));
    }

    private static PagedList<GroupMemberRow>? MembersOf(GroupLag lag, ViewRequest request)
    {
        if (lag.Members is not { } members)
            return null;
        return request
            .PageOf("memberPage", members, ShortPageSize)
            .Map(member => new GroupMemberRow(
                member.Id,
                member.InstanceId,
                member.ClientId,
                member.Host,
                member.Partitions.Length
            ));
    }

    private PagedList<GroupTopic> TopicsOf(ViewRequest request, ResourceKey cluster, GroupLag lag)
    {
        var managed = resources
            .ChildrenOf<KafkaTopic>(request.Viewer, cluster)
            .ToLookup(topic => topic.TopicName, StringComparer.Ordinal);
        return request
            .PageOf("topicPage", lag.Topics, ShortPageSize)
            .Map(topic => new GroupTopic(
                topic.Topic,
                managed[topic.Topic].FirstOrDefault()?.Key,
                topic.Records,
                topic.Seconds,
                topic.RetentionMarginSeconds,
                topic.ExpiredRecords
            ));
    }
}
