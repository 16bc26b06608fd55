namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>The changes of one object that no resource declares. It is stored as JSON. Immutable.</summary>
/// <param name="Resource">The key of the resource that declares other fields of the object, or null.</param>
public sealed record UndeclaredChange(string? Resource, IReadOnlyList<UndeclaredField> Fields)
{
    /// <summary>With <see cref="MaxTextLength"/>, this limit keeps an event far below the size of a record.</summary>
    private const int MaxFieldsPerEvent = 50;

    private const int MaxTextLength = 1_024;

    /// <summary>
    /// Returns the events. They are about the declaring resource, so that its team sees them, and otherwise about the
    /// server. The resource must belong to the server, so that an edited baseline cannot name other namespaces.
    /// </summary>
    /// <param name="occurrence">Identifies the scan and the position of the change in it.</param>
    public IEnumerable<PlatformEvent.DriftDetected> ToEvents(
        ResourceKey server,
        string occurrence,
        ObservedState observed
    )
    {
        var subject = FindResource(server, observed) ?? server;
        return Fields
            .Chunk(MaxFieldsPerEvent)
            .Select(
                (fields, index) =>
                    new PlatformEvent.DriftDetected(
                        Planner.Hash([server.ToString(), occurrence, $"{index}"]),
                        subject,
                        Commit: null,
                        Managers: [],
                        [.. fields.Select(ToDelta)]
                    )
                    {
                        IsUndeclared = true,
                    }
            );
    }

    private static FieldDelta ToDelta(UndeclaredField change) =>
        new(Truncate(change.Path), ToJson(change.Before), ToJson(change.After));

    private static JsonElement? ToJson(string? text) =>
        text is null ? null : JsonSerializer.SerializeToElement(Truncate(text));

    private static string Truncate(string text) => Print.Truncate(text, MaxTextLength);

    private ResourceKey? FindResource(ResourceKey server, ObservedState observed) =>
        ResourceKey.TryParse(Resource, out var key)
        && ResourceKinds.Find(key.Kind) is not null
        && observed.Find(ResourceKinds.ObjectOf(key)) is { } live
        && ResourceKinds.ParentOf(live) == server
            ? key
            : null;
}

/// <summary>One field that changed. A null value means that the field is absent. Immutable.</summary>
public sealed record UndeclaredField(string Path, string? Before, string? After);
