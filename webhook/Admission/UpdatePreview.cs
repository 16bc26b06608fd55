using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Warns the user who updates a cluster about the nodes that will restart and the data that will move. Thread-safe.
/// </summary>
/// <param name="observe">Returns the cached Kubernetes state, or null while it is insufficient for a preview.</param>
public sealed class UpdatePreview(Func<ObservedState?> observe, ILogger<UpdatePreview> logger)
{
    /// <summary>
    /// The size limit in bytes of JSON, which is ten times the size of a large cluster. Planning a larger cluster would
    /// delay the write for too long.
    /// </summary>
    private const int MaxClusterBytes = 256 << 10;

    private static readonly ImmutableArray<string> TooLargeWarning =
    [
        "the KafkaCluster is too large to preview restarts and data movement",
    ];

    /// <summary>A preview that has no state and returns no warnings.</summary>
    public static UpdatePreview None { get; } = new(static () => null, NullLogger<UpdatePreview>.Instance);

    /// <summary>
    /// Returns the warnings for an update of a cluster. A worker gets none, because it applies what was already
    /// planned.
    /// </summary>
    internal ImmutableArray<string> ForUpdate(ReviewRequest request, Resource old, Resource updated)
    {
        if (request.FieldManager == MetadataKeys.FieldManager || IsDesiredStateUnchanged(request, old, updated))
            return [];
        return TryPreview(observed =>
            Math.Max(Size(request.OldObject), Size(request.Object)) > MaxClusterBytes
                ? TooLargeWarning
                : PreviewChange(CloneCluster(request.OldObject), CloneCluster(request.Object), observed)
        );
    }

    /// <summary>Returns the warnings for a change of the broker count.</summary>
    internal ImmutableArray<string> ForScale(ResourceKey cluster, int brokers) =>
        TryPreview(observed =>
            observed.Find(ResourceKinds.ObjectOf(cluster)) switch
            {
                null => [],
                var live when Size(live.Json) > MaxClusterBytes => TooLargeWarning,
                var live => PreviewChange(live, WithBrokers(live, brokers), observed),
            }
        );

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

    private static ImmutableArray<string> PreviewChange(KubeObject old, KubeObject desired, ObservedState observed) =>
        PreviewText.ToWarnings(UpdateForecast.Of(old, desired, observed));

    private static int Size(JsonElement cluster) => JsonMarshal.GetRawUtf8Value(cluster).Length;

    /// <summary>Copies the JSON, because the request's buffer is released with the response.</summary>
    private static KubeObject CloneCluster(JsonElement json) => KubeObject.Of(ResourceKinds.Clusters, json.Clone());

    /// <summary>
    /// Returns whether the update changes only metadata that has no effect, such as a label. The API server serializes
    /// equal specs to the same text.
    /// </summary>
    private static bool IsDesiredStateUnchanged(ReviewRequest request, Resource old, Resource updated) =>
        request.OldObject.TryGetProperty("spec", out var oldSpec)
        && request.Object.TryGetProperty("spec", out var spec)
        && JsonMarshal.GetRawUtf8Value(oldSpec).SequenceEqual(JsonMarshal.GetRawUtf8Value(spec))
        && UnmanagedResources.HaveSameSpecAnnotations(old.Metadata, updated.Metadata);

    private static KubeObject WithBrokers(KubeObject live, int brokers)
    {
        var json = live.ToNode();
        var spec = json["spec"]!.AsObject();
        if (spec["brokers"] is not JsonObject role)
            spec["brokers"] = role = [];
        role["replicas"] = brokers;
        return KubeObject.Of(live.Key.Type, json);
    }
}
