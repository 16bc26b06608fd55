using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Queries.Resources;

/// <summary>One resource. Immutable.</summary>
/// <typeparam name="TDetails">The values that only this kind has.</typeparam>
/// <param name="Problem">Why the resource is unknown or may be outdated.</param>
/// <param name="Summary">Null if it is not known yet whether the resource exists.</param>
/// <param name="Details">Also null if the live resource does not match the schema of its kind.</param>
public sealed record ResourceView<TDetails>(
    ResourceKey Resource,
    DataSourceProblem? Problem,
    ResourceSummary? Summary,
    TDetails? Details
)
    where TDetails : class;

/// <summary>What every kind of resource has. Immutable.</summary>
/// <param name="Findings">Those of the resource, then those of its dependencies, then those of its source.</param>
/// <param name="Manifest">The resource as YAML. Values that may be secrets are redacted.</param>
public sealed record ResourceSummary(
    ResourceState State,
    ImmutableArray<StatusFinding> Findings,
    IReadOnlyList<Condition> Conditions,
    string Manifest,
    ResourceHistoryModel History
)
{
    /// <summary>Whether a source applied the resource.</summary>
    public bool IsManagedByGit { get; init; }

    /// <summary>That source; null if it does not exist or the viewer may not read it.</summary>
    public ResourceKey? Source { get; init; }

    /// <summary>The last applied commit. For a source, the active commit.</summary>
    public string? Commit { get; init; }

    /// <summary>The file of the last applied manifest; null if it is unknown.</summary>
    public string? File { get; init; }

    /// <summary>The page of that file on the Git host.</summary>
    public string? FileUrl { get; init; }

    /// <summary>The editor of the Git host for that file; null if the kind of host is unknown.</summary>
    public string? EditUrl { get; init; }

    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>The resources that this one references, starting with its parent.</summary>
    public ImmutableArray<ResourceKey> References { get; init; } = [];

    /// <summary>The kinds that have resources whose parent is this one.</summary>
    public ImmutableArray<KindCount> Children { get; init; } = [];
}

/// <param name="NotReady">How many of the resources are not in the state <c>ready</c>.</param>
public sealed record KindCount(string Kind, int Count, int NotReady)
{
    internal static KindCount Of(string kind, IReadOnlyCollection<ResourceEntry> entries) =>
        new(kind, entries.Count, entries.Count(entry => entry.State.Level != StatusLevel.Success));
}
