namespace GitOpsKafka.Queries.History;

/// <summary>One record of the audit log, as the console lists it. Immutable.</summary>
/// <param name="Id">The first 16 hex digits of the record's SHA-256 hash. Every replica computes the same id.</param>
/// <param name="Type">The short type, such as <c>change.applied</c>, or <see cref="UnreadableType"/>.</param>
/// <param name="Resource">Null for a record that is not an event.</param>
public sealed record EventItem(
    string Id,
    DateTimeOffset Time,
    string Type,
    StatusLevel Level,
    ResourceKey? Resource,
    string Text
)
{
    public const string UnreadableType = "unreadable";

    public string? Person { get; init; }

    /// <summary>The SHA of the commit that the event is about, or that caused its change.</summary>
    public string? Commit { get; init; }

    public string? ChangeId { get; init; }
}
