using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Queries.Lists;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Sources;

/// <summary>Describes one source and the resources that it manages. Thread-safe.</summary>
public sealed class SourceQuery(ResourceViewQuery views, LiveResources resources)
{
    private const int PageSize = 25;

    private static readonly Dictionary<string, Func<ResourceEntry, IComparable?>> SortKeys = new()
    {
        ["state"] = entry => -(int)entry.State.Level,
        ["name"] = entry => entry.Key.Name,
        ["kind"] = entry => entry.Key.Kind,
        ["namespace"] = entry => entry.Key.Namespace,
    };

    /// <param name="request">Selects the managed resources. By default, those that need attention come first.</param>
    /// <returns>Null if the source does not exist or the viewer may not read it.</returns>
    /// <exception cref="InvalidQueryException">The list has no such column.</exception>
    public ResourceView<SourceDetails>? Run(ViewRequest request) =>
        views.Run<GitSource, SourceDetails>(request, (source, _) => Describe(request, source));

    private SourceDetails Describe(ViewRequest request, GitSource source)
    {
        var list = request.List;
        var order = list.Sort ?? new SortOrder("state");
        var label = MetadataKeys.SourceLabelOf(source.Key);
        var managed = ResourceKinds
            .All.SelectMany(definition => resources.List(request.Viewer, definition.Name))
            .Where(entry => entry.SourceLabel == label)
            .ToList();
        var matching = managed.Where(entry =>
            request.Matches("kind", entry.Key.Kind)
            && list.MatchesNamespace(entry.Key.Namespace)
            && list.MatchesSearch(entry.Key.Name)
        );
        var page = (list with { PageSize = PageSize }).PageOf(order.Apply(matching, SortKeys));
        return new SourceDetails(
            SourceSettings.Of(source.Spec),
            [.. managed.GroupBy(entry => entry.Key.Kind).Select(entries => KindCount.Of(entries.Key, [.. entries]))],
            page.Map(entry => new ManagedResource(entry.Key, entry.State, entry.Commit))
        )
        {
            Head = source.Status?.Head,
            ActiveTag = source.Status?.Tag,
            ActiveCommit = source.Status?.Commit,
            AppliedCommit = source.Status?.AppliedCommit,
            LastReadAt = source.Status?.LastReadAt,
        };
    }
}

/// <summary>One source. The counts and the list include only the resources that the viewer may read.</summary>
/// <param name="Settings">Null for the repository in the reconciler's configuration, which has no spec.</param>
public sealed record SourceDetails(
    SourceSettings? Settings,
    ImmutableArray<KindCount> Kinds,
    PagedList<ManagedResource> Resources
)
{
    /// <summary>The latest commit that was fetched.</summary>
    public string? Head { get; init; }

    /// <summary>The latest valid commit, which is the desired state.</summary>
    public string? ActiveCommit { get; init; }

    /// <summary>The tag of the active commit; null if it was not read from a tag.</summary>
    public string? ActiveTag { get; init; }

    /// <summary>The latest commit that was applied completely.</summary>
    public string? AppliedCommit { get; init; }

    public DateTimeOffset? LastReadAt { get; init; }
}

/// <param name="Branch">Null for the default branch.</param>
public sealed record SourceSettings(
    string Url,
    string? Branch,
    string? Path,
    string Interval,
    bool Prune,
    bool RestoreDrift,
    bool RequiresSignatures
)
{
    /// <summary>Describes the tag, range or commit that overrides the branch; null if there is none.</summary>
    public string? Revision { get; init; }

    internal static SourceSettings? Of(GitSourceSpec spec) =>
        spec.Url.Length == 0
            ? null
            : new SourceSettings(
                RedactedManifest.Value("url", spec.Url),
                spec.Branch,
                spec.Path,
                spec.Interval,
                spec.Prune,
                spec.RestoreDrift,
                RequiresSignatures: spec.Signers is not null
            )
            {
                Revision = spec switch
                {
                    { Commit: { } commit } => $"commit {commit}",
                    { Semver: { } range } => $"tags in {range}",
                    { Tag: { } tag } => $"tag {tag}",
                    _ => null,
                },
            };
}

/// <param name="Commit">The last applied commit.</param>
public sealed record ManagedResource(ResourceKey Resource, ResourceState State, string? Commit);
