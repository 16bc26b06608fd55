using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Clusters;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Tells who updates a cluster which nodes restart for it and what moves, as warnings. Thread-safe.</summary>
/// <param name="observe">What is known of Kubernetes; null while that is not enough.</param>
public sealed class UpdatePreview(Func<ObservedState?> observe, ILogger<UpdatePreview> logger)
{
    /// <summary>In bytes of JSON, ten times what a large cluster has. Of a larger one the write would wait too long for the plan.</summary>
    private const int LargestCluster = 256 << 10;

    /// <summary>Knows nothing, and tells nothing.</summary>
    public static UpdatePreview None { get; } = new(static () => null, NullLogger<UpdatePreview>.Instance);

    /// <summary>Of the update of a cluster. A worker is told nothing: it writes what was planned.</summary>
    internal ImmutableArray<string> Of(ReviewRequest request) => request.FieldManager == Marks.FieldManager || IsSameDesired(request.Known)
        ? []
        : Tell(observed => Between(Size(request), () => (request.Known.Old?.Object ?? Cluster(request.OldObject), Wanted(request)), observed));

    /// <summary>Of another number of brokers.</summary>
    internal ImmutableArray<string> OfScale(ResourceKey cluster, int brokers) => Tell(observed =>
        observed.Find(ResourceKinds.ObjectOf(cluster)) is { } live ? Between(Size(live.Json), () => (live, Scaled(live, brokers)), observed) : []);

    /// <summary>A preview that fails must refuse nobody.</summary>
    private ImmutableArray<string> Tell(Func<ObservedState, ImmutableArray<string>> preview)
    {
        try
        {
            return observe() is { } observed ? preview(observed) : [];
        }
        catch (Exception failure)
        {
            logger.PreviewFailed(failure);
            return [];
        }
    }

    /// <param name="size">In bytes, of the larger of the two.</param>
    /// <param name="copy">Not called for a cluster that is too large: megabytes would be copied only to be collected.</param>
    private static ImmutableArray<string> Between(long size, Func<(KubeObject Old, KubeObject Wanted)> copy, ObservedState observed)
    {
        if (size > LargestCluster)
            return ["the cluster is too large to tell beforehand what restarts and moves"];
        var (old, wanted) = copy();
        return PreviewText.Of(UpdateForecast.Of(old, wanted, observed));
    }

    private static long Size(ReviewRequest request) => Math.Max(Size(request.OldObject), request.Known.New is null ? Size(request.Object) : request.Known.NewJson.Length);

    private static int Size(JsonElement cluster) => JsonMarshal.GetRawUtf8Value(cluster).Length;

    /// <summary>A copy: the request lives no longer than its answer.</summary>
    private static KubeObject Cluster(JsonElement json) => KubeObject.Of(ResourceKinds.Clusters, json.Clone());

    private static KubeObject Wanted(ReviewRequest request) =>
        request.Known.New is null ? Cluster(request.Object) : KubeObject.Of(ResourceKinds.Clusters, JsonElement.Parse(request.Known.NewJson.ToArray()));

    /// <summary>What <see cref="UpdateReader"/> found unchanged is one object in both.</summary>
    private static bool IsSameDesired(KnownParts known) =>
        known is { Old.Resource: KafkaCluster old, New: KafkaCluster wanted } && ReferenceEquals(old.Spec, wanted.Spec) && HandApplied.HaveSameWishes(old.Metadata, wanted.Metadata);

    private static KubeObject Scaled(KubeObject live, int brokers)
    {
        var json = live.ToNode();
        var spec = json["spec"]!.AsObject();
        if (spec["brokers"] is not JsonObject role)
            spec["brokers"] = role = [];
        role["replicas"] = brokers;
        return KubeObject.Of(live.Key.Type, json);
    }
}
