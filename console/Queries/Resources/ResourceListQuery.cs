using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// Filters, sorts and pages the resources of one kind. A derived class adds the columns of its kind. They are computed
/// only for the rows of the page, unless the list is sorted by one of them. Thread-safe.
/// </summary>
public abstract class ResourceListQuery<TResource, TColumns>(LiveResources resources, string kind)
    where TResource : Resource
    where TColumns : class
{
    private static readonly Dictionary<string, Func<ResourceEntry, IComparable?>> CommonSortKeys = new()
    {
        ["name"] = entry => entry.Key.Name,
        ["namespace"] = entry => entry.Key.Namespace,
        ["parent"] = entry => entry.Parent?.Name,
        // The most urgent state comes first.
        ["state"] = entry => (-(int)entry.State.Level, entry.State.Name),
        ["created"] = entry => entry.CreatedAt,
    };

    /// <summary>The sort keys of the kind's own columns, by their name in the <c>sort</c> parameter.</summary>
    protected abstract IReadOnlyDictionary<string, Func<TColumns, IComparable?>> SortKeys { get; }

    /// <exception cref="InvalidQueryException">The list has no such column.</exception>
    public ResourceList<TColumns> Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var visible = resources.List(viewer, kind).ToList();
        var matching = visible.FindAll(entry => Matches(entry, request));
        var page = request.List.PageOf(Sort(viewer, matching, request.List.Sort));
        var facets = new ResourceFacets(
            visible.Count,
            ResourceFacets.ValuesOf(visible.Select(entry => entry.Key.Namespace)),
            ResourceFacets.ValuesOf(visible.Select(entry => entry.Parent?.Name)),
            ResourceFacets.ValuesOf(visible.Select(entry => entry.State.Name))
        );
        var parents = page.Items.Select(entry => entry.Parent).OfType<ResourceKey>().Distinct();
        var problems = ProblemsOf(viewer, parents).Prepend(resources.ProblemOf(kind));
        return new ResourceList<TColumns>(
            kind,
            page.Map(entry => RowOf(viewer, entry)),
            facets,
            [.. problems.OfType<DataSourceProblem>()]
        );
    }

    protected abstract TColumns Describe(Viewer viewer, TResource resource, ResourceEntry entry);

    /// <summary>Returns the text that a search matches besides the name, such as the name in Kafka.</summary>
    protected virtual string? SearchTextOf(TResource resource) => null;

    /// <summary>Returns why columns are missing or outdated for the resources of these parents.</summary>
    protected virtual IEnumerable<DataSourceProblem?> ProblemsOf(Viewer viewer, IEnumerable<ResourceKey> parents) => [];

    private bool Matches(ResourceEntry entry, ViewRequest request) =>
        request.List.MatchesNamespace(entry.Key.Namespace)
        && request.Matches("parent", entry.Parent?.Name)
        && request.Matches("state", entry.State.Name)
        && request.List.MatchesSearch(
            entry.Key.Name,
            entry.Resource is TResource resource ? SearchTextOf(resource) : null
        );

    private List<ResourceEntry> Sort(Viewer viewer, List<ResourceEntry> entries, SortOrder? order)
    {
        // The entries are already sorted by namespace and name.
        if (order is null)
            return entries;
        var keys = new Dictionary<string, Func<ResourceEntry, IComparable?>>(CommonSortKeys);
        foreach (var (column, key) in SortKeys)
            keys.TryAdd(column, entry => ColumnsOf(viewer, entry) is { } columns ? key(columns) : null);
        return order.Apply(entries, keys);
    }

    private TColumns? ColumnsOf(Viewer viewer, ResourceEntry entry) =>
        entry.Resource is TResource resource ? Describe(viewer, resource, entry) : null;

    private ResourceRow<TColumns> RowOf(Viewer viewer, ResourceEntry entry) =>
        new(entry.Key, entry.State, entry.Parent, entry.CreatedAt, ColumnsOf(viewer, entry));
}
