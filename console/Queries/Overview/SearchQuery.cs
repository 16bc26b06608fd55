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

    public SearchView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var list = request.List;
        var kinds = ResourceKinds.All.Select(definition => definition.Name).ToImmutableArray();
        var matching = kinds
            .Where(name => request.Matches("kind", name))
            .SelectMany(name => resources.List(viewer, name))
            .Where(entry => list.MatchesNamespace(entry.Key.Namespace) && list.MatchesSearch(entry.Key.Name))
            .OrderBy(entry => !entry.Key.Name.Equals(list.Search, StringComparison.OrdinalIgnoreCase));
        var results = list.PageOf([.. matching]).Map(entry => new SearchResult(entry.Key, entry.State, entry.Commit));
        var view = new SearchView(results, kinds, [], resources.ProblemOf(kinds));
        if (list.Search is null)
            return view;
        var changes = new ChangeFilter { Field = list.Search, Namespace = list.Namespace };
        var firstGroups = list with { Sort = null, Page = 1, PageSize = MaxOthers };
        return view with
        {
            Commits = audit.Commits(viewer, new CommitFilter { Text = list.Search }, 0, MaxCommits).Items,
            Groups = new GroupListQuery(resources, groups)
                .Find(viewer, firstGroups, parent: null, state: null)
                .Rows.Items,
            Changes = audit.Changes(viewer, changes, 0, MaxOthers).Items,
        };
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
