namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>The objects that one watch selects. Immutable.</summary>
internal sealed record WatchScope(ResourceType Type, string? Namespace, LabelSelector Selector)
{
    /// <summary>
    /// Converts a change to the event that this watch delivers, or null if it delivers none. An object that stops
    /// matching the selector appears as deleted.
    /// </summary>
    public WatchEvent? ToWatchEvent(ObjectChange change)
    {
        if (Namespace is not null && change.Object.Key.Namespace != Namespace)
            return null;
        var matchedBefore = change.Before is not null && Selector.Matches(change.Before);
        var matchesNow = change.Type != WatchEventType.Deleted && Selector.Matches(change.Object);
        return (matchedBefore, matchesNow) switch
        {
            (false, false) => null,
            (false, true) => Event(WatchEventType.Added, change),
            (true, true) => Event(WatchEventType.Modified, change),
            (true, false) => Event(WatchEventType.Deleted, change),
        };
    }

    private static WatchEvent Event(WatchEventType type, ObjectChange change) =>
        new(type, change.Object, change.Version.ToString(CultureInfo.InvariantCulture));
}
