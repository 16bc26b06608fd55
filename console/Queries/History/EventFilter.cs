namespace GitOpsKafka.Queries.History;

/// <summary>
/// Selects events. A null property matches every event, and text matches in any case. The person and the commit of a
/// change apply to all its events. Immutable.
/// </summary>
public sealed record EventFilter
{
    /// <summary>Matches the resource, the person, the type, the commit's SHA or subject, or the change id.</summary>
    public string? Text { get; init; }

    /// <summary>A part of the name or address of an author, of a Kubernetes user, or of a field manager.</summary>
    public string? Person { get; init; }

    /// <summary>A complete <c>Kind/namespace/name</c>, or a part of it.</summary>
    public string? Resource { get; init; }

    public string? Namespace { get; init; }

    /// <summary>A prefix of a commit SHA.</summary>
    public string? Commit { get; init; }

    /// <summary>The complete id of a change.</summary>
    public string? Change { get; init; }

    /// <summary>A short type such as <c>change.failed</c>, or its group, such as <c>change</c>.</summary>
    public string? Type { get; init; }

    /// <summary>The earliest time, inclusive.</summary>
    public DateTimeOffset? From { get; init; }

    /// <summary>The latest time, inclusive.</summary>
    public DateTimeOffset? To { get; init; }

    /// <summary>Whether to select only the undeclared changes on external servers.</summary>
    public bool IsUndeclaredOnly { get; init; }

    public bool IsOldestFirst { get; init; }
}
