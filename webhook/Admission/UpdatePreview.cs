using System.Runtime.InteropServices;
using GitOpsKafka.Core.Kinds;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Warns the user who updates a resource about its risks, as a plan does. For an <see cref="IPreviewedKind"/>, it also
/// names the pods that will restart and the data that will move. Thread-safe.
/// </summary>
/// <param name="observe">Returns the cached Kubernetes state, or null while it is insufficient for a preview.</param>
public sealed class UpdatePreview(Func<ObservedState?> observe, ILogger<UpdatePreview> logger)
{
    /// <summary>
    /// The size limit in bytes of JSON, which is ten times the size of a large cluster. Planning a larger one would
    /// delay the write for too long.
    /// </summary>
    private const int MaxResourceBytes = 256 << 10;

    /// <summary>A preview that has no state and returns no warnings.</summary>
    public static UpdatePreview None { get; } = new(static () => null, NullLogger<UpdatePreview>.Instance);

    /// <summary>
    /// Returns the warnings for an update. A worker gets none, because it applies what was already planned.
    /// </summary>
    internal ImmutableArray<string> ForUpdate(ReviewRequest request, Resource old, Resource updated)
    {
        if (request.FieldManager == MetadataKeys.FieldManager)
            return [];
        var risks = TryPreview(observed =>
            [.. ManifestRisks.Between(old, updated, observed).Select(hazard => $"risk: {hazard}")]
        );
        return risks.AddRange(PreviewEffects(request, old, updated));
    }

    private ImmutableArray<string> PreviewEffects(ReviewRequest request, Resource old, Resource updated)
    {
        var kind = ResourceKinds.Of(old);
        if (kind is not IPreviewedKind previewed || IsDesiredStateUnchanged(request, old, updated))
            return [];
        return TryPreview(observed =>
        {
            if (Math.Max(Size(request.OldObject), Size(request.Object)) > MaxResourceBytes)
                return TooLargeWarning(kind);
            // Copy the JSON, because the request's buffer is released with the response.
            var live = KubeObject.Of(kind.Type, request.OldObject.Clone());
            var desired = KubeObject.Of(kind.Type, request.Object.Clone());
            return PreviewText.ToWarnings(previewed.PreviewUpdate(live, desired, observed));
        });
    }

    /// <summary>Returns the warnings for a write to the scale subresource.</summary>
    internal ImmutableArray<string> ForScale(KindDefinition kind, ReviewRequest request, int replicas)
    {
        if (kind is not IPreviewedKind previewed || kind.Scale is not { } scale)
            return [];
        return TryPreview(observed =>
        {
            if (observed.Find(new ObjectKey(kind.Type, request.Namespace, request.Name)) is not { } live)
                return [];
            if (Size(live.Json) > MaxResourceBytes)
                return TooLargeWarning(kind);
            return PreviewText.ToWarnings(previewed.PreviewUpdate(live, WithReplicas(live, scale, replicas), observed));
        });
    }

    /// <summary>Runs a preview and logs any exception, because a failed preview must not deny the request.</summary>
    private ImmutableArray<string> TryPreview(Func<ObservedState, ImmutableArray<string>> preview)
    {
        try
        {
            return observe() is { } observed ? preview(observed) : [];
        }
        catch (Exception exception)
        {
            logger.PreviewFailed(exception);
            return [];
        }
    }

    private static ImmutableArray<string> TooLargeWarning(KindDefinition kind) =>
        [$"the {kind.Name} is too large to preview restarts and data movement"];

    private static int Size(JsonElement resource) => JsonMarshal.GetRawUtf8Value(resource).Length;

    /// <summary>
    /// Returns whether the update changes only metadata that has no effect, such as a label. The API server serializes
    /// equal specs to the same text.
    /// </summary>
    private static bool IsDesiredStateUnchanged(ReviewRequest request, Resource old, Resource updated) =>
        request.OldObject.TryGetProperty("spec", out var oldSpec)
        && request.Object.TryGetProperty("spec", out var spec)
        && JsonMarshal.GetRawUtf8Value(oldSpec).SequenceEqual(JsonMarshal.GetRawUtf8Value(spec))
        && UnmanagedResources.HaveSameSpecAnnotations(old.Metadata, updated.Metadata);

    private static KubeObject WithReplicas(KubeObject live, ScalePaths scale, int replicas)
    {
        var path = scale.SpecReplicas.Split('.', StringSplitOptions.RemoveEmptyEntries);
        var json = live.ToNode();
        var owner = json;
        foreach (var name in path[..^1])
        {
            if (owner[name] is not JsonObject child)
                owner[name] = child = [];
            owner = child;
        }

        owner[path[^1]] = replicas;
        return KubeObject.Of(live.Key.Type, json);
    }
}
