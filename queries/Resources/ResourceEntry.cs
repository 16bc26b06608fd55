using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Queries.Resources;

/// <summary>A live resource with the values that lists filter and sort by, parsed once. Immutable.</summary>
public sealed class ResourceEntry
{
    public ResourceEntry(KubeObject live)
    {
        Live = live;
        Key = ResourceKinds.ResourceOf(live.Key);
        State = ResourceState.Of(live);
        Parent = ResourceKinds.ParentOf(live);
        SourceLabel = live.Label(MetadataKeys.Source);
        Resource = ResourceJson.TryRead(ResourceKinds.Get(Key.Kind), live.Json, out _);
        if (live.At("metadata", "creationTimestamp") is { ValueKind: JsonValueKind.String } created)
            CreatedAt = created.GetDateTimeOffset();
    }

    public KubeObject Live { get; }

    public ResourceKey Key { get; }

    public ResourceState State { get; }

    public ResourceKey? Parent { get; }

    /// <summary>The label of the source that applied the resource; null if it is not managed by Git.</summary>
    public string? SourceLabel { get; }

    /// <summary>The typed resource; null if the live resource does not match the schema of its kind.</summary>
    public Resource? Resource { get; }

    public DateTimeOffset? CreatedAt { get; }

    /// <summary>The last applied commit. For a source, the active commit.</summary>
    public string? Commit => AppliedManifest.ShownCommitOf(Live) ?? Live.Status.Commit;
}
