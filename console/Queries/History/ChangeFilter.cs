namespace GitOpsKafka.Queries.History;

/// <summary>Selects changes. A null or empty property matches every change. Immutable.</summary>
public sealed record ChangeFilter
{
    public ResourceKey? Resource { get; init; }

    public string? Namespace { get; init; }

    /// <summary>A part of <c>Kind/namespace/name</c>, in any case.</summary>
    public string? Text { get; init; }

    /// <summary>A prefix of the SHA of the commit that caused the change.</summary>
    public string? Commit { get; init; }

    /// <summary>A part of the path of a changed field, in any case.</summary>
    public string? Field { get; init; }

    /// <summary>A prefix of the change id.</summary>
    public string? Id { get; init; }

    /// <summary><c>commit</c>, <c>kubectl</c>, <c>drift</c> or <c>automatic</c>.</summary>
    public string? Cause { get; init; }

    public ImmutableArray<ChangeState> States { get; init; } = [];

    /// <summary>Excludes the changes that had ended before this time.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>Excludes the changes that were requested after this time.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>Whether to sort by state and then by risk. Otherwise the newest change comes first.</summary>
    public bool IsSortedByAttention { get; init; }
}
