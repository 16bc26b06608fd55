namespace GitOpsKafka.Queries.Audit;

/// <summary>Whether a resource existed at a past time, according to the audit log.</summary>
public enum Existence
{
    Exists,
    Deleted,

    /// <summary>No change had created the resource.</summary>
    Absent,

    /// <summary>The log does not reach back to the change that determined the state.</summary>
    Unknown,
}

/// <summary>The state of one resource at a past time. Immutable.</summary>
public sealed record PastResource(ResourceKey Resource, Existence State)
{
    /// <summary>When the change that produced this state was completed; null if the log has no such change.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The id of that change. Null also for a deletion with kubectl, which is not a change.</summary>
    public string? ChangeId { get; init; }

    /// <summary><c>commit</c>, <c>kubectl</c> or <c>drift</c>, as in <see cref="CauseData.Kind"/>.</summary>
    public string? Cause { get; init; }

    /// <summary>The SHA of the commit; null if the state did not come from Git.</summary>
    public string? Commit { get; init; }

    /// <summary>The author of the commit, or the field managers or the user who used kubectl; null for drift.</summary>
    public string? Author { get; init; }

    /// <summary>A later change that had started but not succeeded, and may have been partly applied.</summary>
    public string? UnfinishedChangeId { get; init; }

    /// <summary>The requested manifest, with possible secrets redacted; null unless the resource existed.</summary>
    public JsonElement? Manifest { get; init; }
}

/// <summary>The state of resources at a past time. Immutable.</summary>
/// <param name="LogStart">The time from which the log has all events; null if it is empty.</param>
/// <param name="HasLostEvents">Whether the log has lost its oldest events, so that resources may be missing.</param>
/// <param name="UnrecognizedRecords">The number of records that this version does not recognize as events.</param>
/// <param name="Resources">The resources, sorted by key.</param>
public sealed record PastState(
    DateTimeOffset At,
    DateTimeOffset? LogStart,
    bool HasLostEvents,
    int UnrecognizedRecords,
    ImmutableArray<PastResource> Resources
)
{
    /// <summary>Whether the log reaches back to <see cref="At"/>.</summary>
    public bool IsCovered => LogStart <= At;
}
