namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>
/// Builds keys and looks up clusters from names that may not have been validated yet. An invalid name results in null
/// instead of an exception.
/// </summary>
internal static class ClusterLookups
{
    public static ResourceKey? TryKey(this KafkaCluster cluster) => cluster.TryClusterKey(cluster.Metadata.Name);

    /// <summary>Returns the object <c>CLUSTER-SUFFIX</c>, or null unless it has the cluster's label.</summary>
    public static KubeObject? FindGenerated(
        this KafkaCluster cluster,
        ResourceType type,
        string suffix,
        ObservedState observed
    )
    {
        var (name, @namespace) = (cluster.Metadata.Name, cluster.Metadata.Namespace);
        var live = observed.FindIfObserved(new ObjectKey(type, @namespace, $"{name}-{suffix}"));
        return live?.Label(MetadataKeys.Cluster) == name ? live : null;
    }

    /// <summary>Returns the named cluster in the namespace of the resource.</summary>
    public static KafkaCluster? FindSiblingCluster(this IRelatedResources related, Resource resource, string name) =>
        resource.TryClusterKey(name) is { } key ? related.FindCluster(key) : null;

    /// <summary>Returns the key of the named cluster in the namespace of the resource.</summary>
    public static ResourceKey? TryClusterKey(this Resource resource, string name) =>
        ResourceKey.TryOf(KafkaCluster.KindName, resource.Metadata.Namespace, name);

    /// <summary>
    /// Returns the key of a cluster that an upgrade waits for. <c>spec.upgrade.after</c> names it as <c>NAME</c>, or as
    /// <c>NAMESPACE/NAME</c> if it is in another namespace.
    /// </summary>
    public static ResourceKey? TryPredecessorKey(this KafkaCluster cluster, string? name) =>
        name?.Split('/') switch
        {
            [var localName] => cluster.TryClusterKey(localName),
            [var otherNamespace, var otherName] => ResourceKey.TryOf(KafkaCluster.KindName, otherNamespace, otherName),
            _ => null,
        };

    /// <summary>
    /// Returns the cluster that an upgrade waits for. Waiting for a cluster reveals its version and health, so a
    /// cluster in another namespace counts as missing unless its <c>visibleTo</c> lists this namespace.
    /// </summary>
    public static KafkaCluster? FindPredecessor(this IRelatedResources related, KafkaCluster cluster, string? name) =>
        cluster.TryPredecessorKey(name) is { } key
        && related.FindCluster(key) is { } predecessor
        && (
            key.Namespace == cluster.Metadata.Namespace
            || (predecessor.Spec.Upgrade.VisibleTo ?? []).Contains(cluster.Metadata.Namespace)
        )
            ? predecessor
            : null;
}
