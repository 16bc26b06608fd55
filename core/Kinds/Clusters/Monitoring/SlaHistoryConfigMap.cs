using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// Reads and renders the ConfigMap that stores the <see cref="SlaHistory"/> of a cluster. It lacks the label
/// <see cref="MetadataKeys.Cluster"/>, so the default watches do not see it and its updates trigger no planning. Pure.
/// </summary>
public static class SlaHistoryConfigMap
{
    /// <summary>The label that selects these ConfigMaps. Its value is the name of the cluster.</summary>
    public const string Label = MetadataKeys.Prefix + "sla-history";

    /// <summary>A format that earlier releases cannot read must use another key.</summary>
    private const string BucketsKey = "buckets.v1";

    private const string WriteIdKey = "write-id";

    /// <summary>
    /// The name has a dot, which no cluster name can have, so it never collides with a generated name.
    /// </summary>
    public static ObjectKey KeyOf(ResourceKey cluster) =>
        new(ResourceType.ConfigMaps, cluster.Namespace, $"{cluster.Name}.sla-history");

    /// <summary>
    /// Returns the stored history. It is empty if the ConfigMap does not exist or belongs to an earlier cluster of the
    /// same name.
    /// </summary>
    public static SlaHistory Read(KubeObject? configMap, string clusterUid) => Read(configMap, clusterUid, out _);

    /// <inheritdoc cref="Read(KubeObject?, string)"/>
    /// <param name="invalidLines">The number of lines that were skipped.</param>
    public static SlaHistory Read(KubeObject? configMap, string clusterUid, out int invalidLines)
    {
        var text = configMap?.IsOwnedBy(clusterUid) == true ? ValueOf(configMap, BucketsKey) : null;
        return SlaHistoryText.Read(text ?? "", out invalidLines);
    }

    /// <summary>
    /// Returns the ID of the last write, by which a writer that got no response recognizes its write.
    /// </summary>
    public static string? WriteIdOf(KubeObject? configMap) => ValueOf(configMap, WriteIdKey);

    /// <param name="cluster">The live cluster, which owns the ConfigMap.</param>
    /// <param name="stored">The ConfigMap to replace, or null. The write fails if it was modified since.</param>
    public static KubeObject Render(KubeObject cluster, SlaHistory history, string writeId, KubeObject? stored)
    {
        var owner = ResourceKinds.ResourceOf(cluster.Key);
        var data = new JsonObject { [BucketsKey] = SlaHistoryText.Write(history), [WriteIdKey] = writeId };
        var labels = new JsonObject { [Label] = owner.Name };
        return StateConfigMap.Render(KeyOf(owner), (owner, cluster.Uid), data, stored, labels);
    }

    private static string? ValueOf(KubeObject? configMap, string key) => configMap?.At("data")?.Text(key);
}
