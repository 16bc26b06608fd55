using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>
/// Keeps the spec of a pool on its StatefulSet and its ConfigMap, so that the pool can be rendered while its brokers
/// are drained. Pure.
/// </summary>
internal static class PoolRecord
{
    public const string Annotation = MetadataKeys.Prefix + "pool-spec";

    /// <summary>Returns the annotation for an object. It is canonical, because the API server reorders a template.</summary>
    public static string Serialize(BrokerPoolSpec pool, ResourceType type) =>
        Encoding.UTF8.GetString(
            CanonicalJson.Write(JsonSerializer.SerializeToElement(Reduce(pool, type), ResourceJson.Options))
        );

    /// <summary>Returns the recorded pools, whether or not the spec still has them, sorted by name.</summary>
    public static IEnumerable<BrokerPoolSpec> FindAll(KafkaCluster cluster, ObservedState observed) =>
        FindIn(ResourceType.StatefulSets, cluster, observed)
            .Concat(FindIn(ResourceType.ConfigMaps, cluster, observed))
            .DistinctBy(pool => pool.Name)
            .OrderBy(pool => pool.Name, StringComparer.Ordinal);

    /// <summary>Returns the pools that the spec lacks, and whose brokers have not all been removed.</summary>
    public static ImmutableArray<BrokerPoolSpec> FindRemoved(KafkaCluster cluster, ObservedState observed)
    {
        ImmutableArray<BrokerPoolSpec> removed =
        [
            .. FindAll(cluster, observed).ExceptBy(cluster.Pools().Select(pool => pool.Name), pool => pool.Name),
        ];
        if (removed.IsEmpty)
            return [];
        var identity = new ClusterIdentity(cluster with { Layout = new ClusterLayout { RemovedPools = removed } }, "");
        var recorded = ScalingRecord.Of(cluster.FindLiveIn(observed))?.All ?? [];
        return removed.RemoveAll(pool =>
        {
            var role = identity.BrokerRoles.First(role => role.Pool?.Name == pool.Name);
            return BrokerScaling.FindExisting(role, recorded, observed)?.Any() != true && !recorded.Any(role.OwnsId);
        });
    }

    private static IEnumerable<BrokerPoolSpec> FindIn(ResourceType type, KafkaCluster cluster, ObservedState observed)
    {
        if (!observed.Objects.ContainsKey(type))
            yield break;
        foreach (var generated in observed.InNamespace(type, cluster.Metadata.Namespace))
        {
            if (
                generated.Annotation(Annotation) is { } json
                && generated.Label(MetadataKeys.Cluster) == cluster.Metadata.Name
                && (cluster.FindLiveIn(observed) is not { } live || generated.IsOwnedBy(live.Uid))
                && AnnotationJson.TryRead<BrokerPoolSpec>(json) is { Name.Length: > 0 } pool
            )
                yield return Reduce(pool, type);
        }
    }

    /// <summary>
    /// The permission to edit a ConfigMap must not be enough to change a pod template. Ephemeral storage is recorded as
    /// no storage, so that declaring it for a live pool changes no object.
    /// </summary>
    private static BrokerPoolSpec Reduce(BrokerPoolSpec pool, ResourceType type) =>
        pool with
        {
            Replicas = 0,
            DeclaredStorage = pool.Storage is { } storage ? storage with { Ephemeral = null } : null,
            Template = type == ResourceType.StatefulSets ? pool.Template : null,
        };
}
