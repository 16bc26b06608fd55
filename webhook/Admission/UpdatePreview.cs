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

    private static readonly ImmutableArray<string> TooLarge = ["the cluster is too large to tell beforehand what restarts and moves"];

    /// <summary>Knows nothing, and tells nothing.</summary>
    public static UpdatePreview None { get; } = new(static () => null, NullLogger<UpdatePreview>.Instance);

    /// <summary>Of the update of a cluster. A worker is told nothing: it writes what was planned.</summary>
    internal ImmutableArray<string> Of(ReviewRequest request) => request.FieldManager == Marks.FieldManager || IsSameDesired(request.Known)
        ? []
        : Tell(observed => Size(request) > LargestCluster ? TooLarge : Between(Stored(request), Wanted(request), observed));

    /// <summary>Of another number of brokers.</summary>
    internal ImmutableArray<string> OfScale(ResourceKey cluster, int brokers) => Tell(observed => observed.Find(ResourceKinds.ObjectOf(cluster)) switch
    {
        null => [],
        var live when Size(live.Json) > LargestCluster => TooLarge,
        var live => Between(live, Scaled(live, brokers), observed),
    });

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

    private static ImmutableArray<string> Between(KubeObject old, KubeObject wanted, ObservedState observed) => PreviewText.Of(UpdateForecast.Of(old, wanted, observed));

    /// <summary>In bytes, of the larger of the two objects; known before either is copied.</summary>
    private static long Size(ReviewRequest request) => Math.Max(Size(request.OldObject), request.Known.New is null ? Size(request.Object) : request.Known.NewJson.Length);

    private static int Size(JsonElement cluster) => JsonMarshal.GetRawUtf8Value(cluster).Length;

    /// <summary>A copy: the request lives no longer than its answer.</summary>
    private static KubeObject Cluster(JsonElement json) => KubeObject.Of(ResourceKinds.Clusters, json.Clone());

    private static KubeObject Stored(ReviewRequest request) => request.Known.Old?.Object ?? Cluster(request.OldObject);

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
