using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;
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

/// <summary>The filters that every list of resources has, besides those of <see cref="ListRequest"/>.</summary>
/// <param name="Parent">The name of the parent; null for all.</param>
/// <param name="State">The name of a <see cref="ResourceState"/>; null for all.</param>
public sealed record ResourceFilter(string? Parent = null, string? State = null);
