namespace GitOpsKafka.Queries.Resources;

/// <summary>A live resource with the values that lists filter and sort by, parsed once. Immutable.</summary>
public sealed class ResourceEntry(KubeObject live)
{
    public KubeObject Live { get; } = live;

    public ResourceKey Key { get; } = ResourceKinds.ResourceOf(live.Key);

    public ResourceState State { get; } = ResourceState.Of(live);

    public ResourceKey? Parent { get; } = ResourceKinds.ParentOf(live);

    /// <summary>The label of the source that applied the resource; null if it is not managed by Git.</summary>
    public string? SourceLabel { get; } = live.Label(MetadataKeys.Source);

    /// <summary>The typed resource; null if the live resource does not match the schema of its kind.</summary>
    public Resource? Resource { get; } = ResourceJson.TryRead(ResourceKinds.Get(live.Key.Type.Kind), live.Json, out _);

    public DateTimeOffset? CreatedAt { get; } =
        live.At("metadata", "creationTimestamp") is { ValueKind: JsonValueKind.String } created
            ? created.GetDateTimeOffset()
            : null;

    /// <summary>The last applied commit. For a source, the active commit.</summary>
    public string? Commit => AppliedManifest.ShownCommitOf(Live) ?? Live.Status.Commit;
}
