namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Selects the live KafkaClusters that match their schema. A cluster that does not match bypassed the webhook or
/// predates the current schema, and it must not block the other clusters. Pure and thread-safe.
/// </summary>
public static class ReadableClusters
{
    public static bool Contains(KubeObject cluster) => TryRead(cluster) is not null;

    /// <summary>Parses each live object only once.</summary>
    /// <exception cref="System.Text.Json.JsonException">The cluster does not match its schema.</exception>
    public static KafkaCluster Read(KubeObject live) => TryRead(live) ?? ResourceJson.Read<KafkaCluster>(live.Json);

    /// <returns>Null if the cluster does not exist, or if clusters were not observed.</returns>
    internal static KubeObject? FindLiveIn(this KafkaCluster cluster, ObservedState observed) =>
        observed.FindIfObserved(
            new ObjectKey(ResourceKinds.Clusters, cluster.Metadata.Namespace, cluster.Metadata.Name)
        );

    /// <returns>Null if the live cluster is unknown or unreadable, or has no status.</returns>
    internal static KafkaClusterStatus? FindLiveStatusIn(this KafkaCluster cluster, ObservedState observed) =>
        cluster.FindLiveIn(observed) is { } live ? TryRead(live)?.Status : null;

    /// <returns>Null if the cluster does not match its schema.</returns>
    internal static KafkaCluster? TryRead(KubeObject cluster) => LiveRelatedResources.Read(cluster) as KafkaCluster;
}
