namespace GitOpsKafka.Core.Ports;

/// <summary>The result of a list request.</summary>
/// <param name="ResourceVersion">
/// The resource version of the list. A watch that starts from it misses no changes.
/// </param>
public sealed record ObjectList(ImmutableArray<KubeObject> Items, string ResourceVersion);

/// <summary>An event in a watch stream. A bookmark has a newer resource version and no object.</summary>
public sealed record WatchEvent(WatchEventType Type, KubeObject? Object, string ResourceVersion);

public enum WatchEventType
{
    Added,
    Modified,
    Deleted,
    Bookmark,
}

/// <summary>The options of a server-side apply, or of a merge patch.</summary>
/// <param name="FieldManager">The field manager that owns the applied fields, such as <c>gitopskafka</c>.</param>
/// <param name="Force">
/// Whether to take ownership of another manager's fields instead of failing with a conflict.
/// </param>
/// <param name="DryRun">Whether to return the result without persisting it.</param>
public sealed record ApplyOptions(string FieldManager, bool Force = true, bool DryRun = false)
{
    /// <summary>A merge patch of the worker or the webhook.</summary>
    public static ApplyOptions WorkerPatch { get; } = new(MetadataKeys.WorkerManager) { IsMergePatch = true };

    /// <summary>A merge patch of the worker for the subresource <c>resize</c> of a pod.</summary>
    public static ApplyOptions Resize { get; } = WorkerPatch with { IsResize = true };

    /// <summary>A merge patch that the CLI sends for a user.</summary>
    public static ApplyOptions CliPatch { get; } = new(MetadataKeys.CliManager) { IsMergePatch = true };

    /// <summary>
    /// Whether the object is an RFC 7386 merge patch. It changes only the fields that it names, whoever owns them: null
    /// removes a field, and a list replaces the live list. It fails with a conflict if the object does not exist. See
    /// decision 0094.
    /// </summary>
    public bool IsMergePatch { get; private init; }

    public bool IsResize { get; private init; }

    /// <summary>
    /// The last known state of a GitOpsKafka resource, which may be outdated. It shows the client whether an apply
    /// alone can remove the omitted fields. Null by default.
    /// </summary>
    public KubeObject? Live { get; init; }
}
