using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Rules;

/// <summary>
/// Builds keys and looks up related resources from names that may not have been validated yet. An invalid name results
/// in null instead of an exception.
/// </summary>
internal static class ResourceLookups
{
    public static ResourceKey? TryKey(this KafkaCluster cluster) => cluster.TryClusterKey(cluster.Metadata.Name);

    public static ResourceKey? TryClusterKey(this KafkaTopic topic) => topic.TryClusterKey(topic.Spec.ClusterRef.Name);

    public static KafkaCluster? ClusterOf(this IRelatedResources related, KafkaTopic topic) =>
        related.FindSiblingCluster(topic, topic.Spec.ClusterRef.Name);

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

    /// <summary>
    /// Returns the named resource in the namespace of the resource. This requires related resources that can list the
    /// kind.
    /// </summary>
    public static T? FindSibling<T>(this IRelatedResources related, Resource resource, string name)
        where T : Resource =>
        related.OfKind<T>(resource.Metadata.Namespace).FirstOrDefault(other => other.Metadata.Name == name);

    /// <summary>Returns the other resources of the same kind and namespace that are not being deleted.</summary>
    public static IEnumerable<T> ActiveSiblings<T>(this IRelatedResources related, T resource)
        where T : Resource =>
        related
            .OfKind<T>(resource.Metadata.Namespace)
            .Where(other => other.Metadata.Name != resource.Metadata.Name && other.Metadata.DeletionTimestamp is null);

    /// <summary>
    /// Returns the other resources of the same kind and namespace that have the same key in an index and are not being
    /// deleted.
    /// </summary>
    public static IEnumerable<T> ActiveSiblings<T>(this IRelatedResources related, T resource, ResourceIndex<T> index)
        where T : Resource =>
        related
            .FindByIndex(index, resource.Metadata.Namespace, index.KeyOf(resource))
            .Where(other => other.Metadata.Name != resource.Metadata.Name && other.Metadata.DeletionTimestamp is null);

    /// <summary>Returns the topics that reference the cluster and are not being deleted.</summary>
    public static IEnumerable<KafkaTopic> ActiveTopicsOf(this IRelatedResources related, ResourceKey? cluster) =>
        cluster is null ? [] : related.TopicsOf(cluster).Where(topic => topic.Metadata.DeletionTimestamp is null);
}
