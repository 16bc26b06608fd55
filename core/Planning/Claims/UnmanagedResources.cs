using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Planning.Claims;

/// <summary>
/// Handles resources that are not managed by Git, because they were applied with kubectl or another tool. The live
/// resource is the desired state, so GitOpsKafka writes only metadata to it. A separate field manager writes that
/// metadata, so releasing a field never removes a field of the author. Pure and thread-safe.
/// </summary>
public static class UnmanagedResources
{
    // A live object is immutable, so each one is parsed only once.
    private static readonly ConditionalWeakTable<KubeObject, DesiredResource?> Cache = [];

    /// <summary>The user annotations that are part of the desired state, like fields of the spec.</summary>
    private static readonly string[] SpecAnnotations = [.. ResourceKinds.All.SelectMany(kind => kind.SpecAnnotations)];

    /// <summary>
    /// The maximum length of the recorded spec in characters of JSON, far below the limit of 256 KiB for all
    /// annotations. For a larger spec, previous values are not reported.
    /// </summary>
    private const int MaxRecordedSpecLength = 64 << 10;

    public static bool IsUnmanaged(KubeObject live) => live.Label(MetadataKeys.Source) is null;

    /// <summary>
    /// Returns the live resource as the desired state, or null if it does not match its schema because it predates the
    /// current one.
    /// </summary>
    public static DesiredResource? DesiredOf(KubeObject live) =>
        Cache.GetValue(live, static resource =>
            Read(WithSpecAnnotations(resource, WithSpec(resource, SpecOf(resource))))
        );

    /// <summary>
    /// Returns whether both have the same values for the annotations that are part of the desired state.
    /// </summary>
    public static bool HaveSameSpecAnnotations(ResourceMetadata left, ResourceMetadata right) =>
        Array.TrueForAll(SpecAnnotations, name =>
            left.Annotations.GetValueOrDefault(name) == right.Annotations.GetValueOrDefault(name)
        );

    /// <summary>
    /// Returns whether a worker has adopted the current version of the resource. From then on, its generated objects
    /// are reconciled.
    /// </summary>
    public static bool IsAdopted(KubeObject live) =>
        IsUnmanaged(live) && live.Annotation(MetadataKeys.DesiredHash) is { } hash && hash == DesiredOf(live)?.Hash;

    /// <summary>
    /// Returns whether the resource is no longer the desired state, because it was deleted, is being deleted, is now
    /// managed by Git or was applied again.
    /// </summary>
    public static bool IsSuperseded(DesiredResource desired, ObservedState observed) =>
        desired.IsUnmanaged
        && (
            observed.Find(desired.Manifest.Key) is not { IsTerminating: false } live
            || !IsUnmanaged(live)
            || DesiredOf(live)?.Hash != desired.Hash
        );

    /// <summary>
    /// Returns the resource as it was last adopted. Returns null if it was never adopted, or if a manual change
    /// corrupted the annotation that records it.
    /// </summary>
    internal static KubeObject? LastApplied(KubeObject live)
    {
        try
        {
            return live.Annotation(MetadataKeys.AppliedSpec) is { } spec
                ? Read(WithSpec(live, JsonNode.Parse(spec)))?.Manifest
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns the changes since the resource was last adopted. Empty if the previous spec is not known.
    /// </summary>
    internal static ImmutableArray<FieldDelta> ChangesSinceLastApplied(KubeObject live) =>
        IsAdopted(live) || LastApplied(live) is not { } before
            ? []
            : Between(before, KubeObject.Of(live.Key.Type, WithSpec(live, SpecOf(live))));

    /// <summary>Returns the fields that the author changed from one manifest to the next.</summary>
    internal static ImmutableArray<FieldDelta> Between(KubeObject before, KubeObject after)
    {
        // One direction finds the added and changed fields, and the other finds the removed fields.
        var removed = ObjectDiff
            .Between(before, after, MetadataKeys.UnmanagedResourceManager)
            .Where(delta => delta.Before is null)
            .Select(delta => new FieldDelta(delta.Path, delta.After, null));
        return
        [
            .. ObjectDiff
                .Between(after, before, MetadataKeys.UnmanagedResourceManager)
                .Concat(removed)
                .OrderBy(delta => delta.Path, StringComparer.Ordinal),
        ];
    }

    /// <summary>
    /// Returns the effect that writes the annotations of a change and the teardown finalizer. The uid prevents the
    /// apply from recreating a deleted resource.
    /// </summary>
    internal static Effect.ApplyObject ApplyMetadata(
        DesiredResource desired,
        KubeObject live,
        ImmutableArray<FieldDelta> deltas
    )
    {
        var json = desired.Applied.ToNode();
        var metadata = json["metadata"]!.AsObject();
        metadata["uid"] = live.Uid;
        var annotations = new JsonObject { [MetadataKeys.DesiredHash] = desired.Hash };
        if (json["spec"]?.ToJsonString() is { Length: <= MaxRecordedSpecLength } spec)
            annotations[MetadataKeys.AppliedSpec] = spec;
        metadata["annotations"] = annotations;
        json.Remove("spec");
        return new Effect.ApplyObject(KubeObject.Of(live.Key.Type, json), Exists: true, deltas)
        {
            FieldManager = MetadataKeys.UnmanagedResourceManager,
        };
    }

    private static DesiredResource? Read(JsonObject json)
    {
        try
        {
            return json["spec"] is not JsonObject
                ? null
                : DesiredResource.FromManifest(
                    KubeObject.Of(ResourceKinds.Get(json["kind"]!.GetValue<string>()).Type, json)
                ) with
                {
                    IsUnmanaged = true,
                };
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static JsonObject? SpecOf(KubeObject live) =>
        live.At("spec") is { ValueKind: JsonValueKind.Object } spec ? JsonObject.Create(spec) : null;

    private static JsonObject WithSpecAnnotations(KubeObject resource, JsonObject json)
    {
        var annotations = SpecAnnotations
            .Where(name => resource.Annotation(name) is not null)
            .Select(name => KeyValuePair.Create(name, (JsonNode?)resource.Annotation(name)))
            .ToList();
        if (annotations.Count > 0)
            json["metadata"]!["annotations"] = new JsonObject(annotations);
        return json;
    }

    private static JsonObject WithSpec(KubeObject resource, JsonNode? spec)
    {
        var json = resource.Key.NewObject();
        json["spec"] = spec;
        return json;
    }
}
