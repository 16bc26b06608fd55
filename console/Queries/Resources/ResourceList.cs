using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.Resources;

/// <summary>One page of the resources of a kind. Immutable.</summary>
/// <typeparam name="TColumns">The values that only this kind has.</typeparam>
public sealed record ResourceList<TColumns>(
    string Kind,
    PagedList<ResourceRow<TColumns>> Rows,
    ResourceFacets Facets,
    ImmutableArray<DataSourceProblem> Problems
)
    where TColumns : class;

/// <param name="Columns">Null if the live resource does not match the schema of its kind.</param>
public sealed record ResourceRow<TColumns>(
    ResourceKey Resource,
    ResourceState State,
    ResourceKey? Parent,
    DateTimeOffset? CreatedAt,
    TColumns? Columns
)
    where TColumns : class;

/// <summary>The values of the filters of a list, among the resources that the viewer may read.</summary>
/// <param name="Total">The number of those resources, before any filter.</param>
/// <param name="Parents">The names of their parents.</param>
public sealed record ResourceFacets(
    int Total,
    ImmutableArray<string> Namespaces,
    ImmutableArray<string> Parents,
    ImmutableArray<string> States
)
{
    internal static ImmutableArray<string> ValuesOf(IEnumerable<string?> values) =>
        [.. values.OfType<string>().Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}
