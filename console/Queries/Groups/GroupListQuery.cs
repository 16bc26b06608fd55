using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;

namespace GitOpsKafka.Queries.Groups;

/// <summary>Lists the consumer groups that a viewer may see. Thread-safe.</summary>
public sealed class GroupListQuery(LiveResources resources, ConsumerGroups groups)
{
    private static readonly SortOrder DefaultOrder = new("lag", IsDescending: true);

    private static readonly Dictionary<string, Func<GroupRow, IComparable?>> SortKeys = new()
    {
        ["name"] = group => group.Id,
        ["namespace"] = group => group.Cluster.Namespace,
        ["parent"] = group => group.Cluster.Name,
        ["state"] = group => group.State,
        ["members"] = group => group.Members,
        ["topics"] = group => group.Topics,
        ["lag"] = group => group.LagRecords,
        ["lagSeconds"] = group => group.LagSeconds,
        ["trend"] = group => group.LagGrowth,
    };

    /// <summary>A search matches the ID of a group and the names of its topics.</summary>
    /// <exception cref="InvalidQueryException">The list has no such column.</exception>
    public GroupList Run(ViewRequest request) =>
        Find(request.Viewer, request.List, request.Query("parent"), request.Query("state"));

    internal GroupList Find(Viewer viewer, ListRequest request, string? parent, string? state)
    {
        var clusters = resources.ScopesOf(viewer).Select(scope => scope.Cluster.Key).ToList();
        var selected = clusters.FindAll(cluster =>
            request.MatchesNamespace(cluster.Namespace) && (parent is null || parent == cluster.Name)
        );
        var rows =
            from cluster in selected
            let history = groups.HistoryOf(viewer, cluster)
            from lag in groups.SnapshotOf(viewer, cluster)?.Groups.Values ?? []
            where state is null || state == lag.State
            where request.MatchesSearch(lag.Id) || lag.Topics.Any(topic => request.MatchesSearch(topic.Topic))
            select GroupRow.Of(cluster, lag, history);
        var all = clusters.SelectMany(cluster => groups.SnapshotOf(viewer, cluster)?.Groups.Values ?? []).ToList();
        var facets = new ResourceFacets(
            all.Count,
            ResourceFacets.ValuesOf(clusters.Select(cluster => cluster.Namespace)),
            ResourceFacets.ValuesOf(clusters.Select(cluster => cluster.Name)),
            ResourceFacets.ValuesOf(all.Select(lag => lag.State))
        );
        var problems = selected
            .Select(cluster => groups.ProblemOf(viewer, cluster))
            .Prepend(resources.ProblemOf(LiveClusters.KindNames));
        return new GroupList(PageOf(viewer, rows, request), facets, [.. problems.OfType<DataSourceProblem>()]);
    }

    /// <summary>Returns the groups that consume a topic, each with its lag in that topic.</summary>
    /// <returns>Null if the groups of the topic are unknown.</returns>
    public PagedList<GroupRow>? OfTopic(Viewer viewer, ResourceKey cluster, string topic, ListRequest request)
    {
        if (groups.SnapshotOf(viewer, cluster, topic) is not { ObservedAt: not null } snapshot)
            return null;
        var history = groups.HistoryOf(viewer, cluster);
        var rows =
            from lag in snapshot.GroupsOf(topic)
            let inTopic = lag.Topics.First(candidate => candidate.Topic == topic)
            select GroupRow.Of(cluster, lag, history) with
            {
                LagRecords = inTopic.Records,
                LagSeconds = inTopic.Seconds,
            };
        return PageOf(viewer, rows, request);
    }

    private PagedList<GroupRow> PageOf(Viewer viewer, IEnumerable<GroupRow> rows, ListRequest request)
    {
        var order = request.Sort ?? DefaultOrder;
        return request
            .PageOf(order.Apply(rows, SortKeys))
            .Map(row => row with { Trend = groups.HistoryOf(viewer, row.Cluster).RecordsOf(row.Id) });
    }
}

/// <summary>One page of consumer groups. The parent of a group is its cluster. Immutable.</summary>
public sealed record GroupList(
    PagedList<GroupRow> Rows,
    ResourceFacets Facets,
    ImmutableArray<DataSourceProblem> Problems
);
