using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Overview;

/// <summary>Finds resources and consumer groups by name, changes by field, and commits. Thread-safe.</summary>
public sealed class SearchQuery(LiveResources resources, AuditIndex audit, ConsumerGroups groups)
{
    private const int MaxCommits = 5;
    private const int MaxOthers = 10;

    /// <param name="kind">Null for all kinds.</param>
    public SearchView Run(Viewer viewer, ListRequest request, string? kind)
    {
        var kinds = ResourceKinds.All.Select(definition => definition.Name).ToImmutableArray();
        var matching = kinds
            .Where(name => kind is null || kind == name)
            .SelectMany(name => resources.List(viewer, name))
            .Where(entry => request.MatchesNamespace(entry.Key.Namespace) && request.MatchesSearch(entry.Key.Name))
            .OrderBy(entry => !entry.Key.Name.Equals(request.Search, StringComparison.OrdinalIgnoreCase));
        var commits = request.Search is null
            ? []
            : audit.Commits(viewer, new CommitFilter { Text = request.Search }, 0, MaxCommits).Items;
        return new SearchView(
            request.PageOf([.. matching]).Map(entry => new SearchResult(entry.Key, entry.State, entry.Commit)),
            kinds,
            commits,
            resources.ProblemOf(kinds)
        )
        {
            Groups = request.Search is null ? [] : FindGroups(viewer, request),
            Changes = request.Search is null
                ? []
                : audit
                    .Changes(
                        viewer,
                        new ChangeFilter { Field = request.Search, Namespace = request.Namespace },
                        0,
                        MaxOthers
                    )
                    .Items,
        };
    }

    private ImmutableArray<GroupRow> FindGroups(Viewer viewer, ListRequest request)
    {
        var first = request with { Sort = null, Page = 1, PageSize = MaxOthers };
        return [.. new GroupListQuery(resources, groups).Run(viewer, first, new ResourceFilter()).Rows.Items];
    }
}

/// <summary>The results of a search. Immutable.</summary>
/// <param name="Resources">Exact matches come first.</param>
public sealed record SearchView(
    PagedList<SearchResult> Resources,
    ImmutableArray<string> Kinds,
    ImmutableArray<CommitItem> Commits,
    DataSourceProblem? Problem
)
{
    /// <summary>The first consumer groups whose ID or topics match.</summary>
    public ImmutableArray<GroupRow> Groups { get; init; } = [];

    /// <summary>The latest changes of a field whose path matches.</summary>
    public ImmutableArray<ChangeItem> Changes { get; init; } = [];
}

/// <param name="Commit">The last applied commit; null if the resource is not managed by Git.</param>
public sealed record SearchResult(ResourceKey Resource, ResourceState State, string? Commit);
