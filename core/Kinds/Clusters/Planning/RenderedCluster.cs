using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// The generated objects of one manifest, and their last comparison with the live objects. A cluster is planned in
/// every pass and in every poll of a rollout, although few of these objects change in between. All inputs are
/// immutable, so a result is reused while they are the same instances. Thread-safe.
/// </summary>
internal sealed class RenderedCluster
{
    private static readonly ConditionalWeakTable<KafkaCluster, RenderedCluster> Cache = [];

    private readonly ConcurrentDictionary<ObjectKey, (KubeObject Child, ChildDifference Difference)> _compared = new();
    private readonly KafkaCluster _cluster;
    private readonly string _uid;
    private readonly string? _protocol;

    private RenderedCluster(KafkaCluster cluster, string uid, string? protocol)
    {
        _cluster = cluster;
        _uid = uid;
        _protocol = protocol;
        Objects = ClusterRenderer.Render(cluster, uid, protocol);
    }

    /// <summary>The objects in apply order.</summary>
    public ImmutableArray<KubeObject> Objects { get; }

    /// <summary>Returns the result of <see cref="ClusterRenderer.Render"/> for the same arguments.</summary>
    public static RenderedCluster Of(KafkaCluster cluster, string uid, string? protocol)
    {
        if (Cache.TryGetValue(cluster, out var rendered) && rendered._uid == uid && rendered._protocol == protocol)
            return rendered;
        rendered = new RenderedCluster(cluster, uid, protocol);
        Cache.AddOrUpdate(cluster, rendered);
        return rendered;
    }

    /// <param name="child">One of the <see cref="Objects"/>, or a variant of it.</param>
    public ChildDifference Compare(KubeObject child, ObservedState observed)
    {
        var live = observed.Find(child.Key);
        // This difference depends on the pods, so it is not cached.
        if (live is not null && DownloadImage.IsUnavailable(live, observed))
            return ChildDifference.Of(child, observed, _cluster.Spec.DriftDetection);
        if (
            _compared.TryGetValue(child.Key, out var last)
            && ReferenceEquals(last.Child, child)
            && ReferenceEquals(last.Difference.Live, live)
        )
            return last.Difference;
        var difference = ChildDifference.Of(child, observed, _cluster.Spec.DriftDetection);
        _compared[child.Key] = (child, difference);
        return difference;
    }
}
