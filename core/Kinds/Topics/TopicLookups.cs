using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Looks up the cluster of a topic and the topics of a cluster among the related resources.</summary>
public static class TopicLookups
{
    private static readonly ResourceIndex<KafkaTopic> ByMetricName = new(topic => MetricName(topic.TopicName));

    public static ResourceKey? TryClusterKey(this KafkaTopic topic) => topic.TryParentKey();

    /// <summary>Returns the cluster of the topic, or null if it is unknown or is not a KafkaCluster.</summary>
    public static KafkaCluster? ClusterOf(this IRelatedResources related, KafkaTopic topic) =>
        related.FindParent<KafkaCluster>(topic);

    /// <summary>Returns the known topics of a cluster. The list may be incomplete.</summary>
    public static IEnumerable<KafkaTopic> TopicsOf(this IRelatedResources related, ResourceKey cluster) =>
        related
            .InAllNamespaces<KafkaTopic>()
            .Where(topic => topic.TryClusterKey() == cluster && related.MayBeEntitled(topic));

    /// <summary>
    /// Returns the topics of a cluster whose names equal the given name if dots and underscores are treated alike.
    /// </summary>
    public static IEnumerable<KafkaTopic> TopicsCollidingWith(
        this IRelatedResources related,
        ResourceKey cluster,
        string name
    ) =>
        related
            .FindByIndex(ByMetricName, cluster.Namespace, MetricName(name))
            .Where(topic => topic.TryClusterKey() == cluster);

    /// <summary>Returns the topics that reference the cluster and are not being deleted.</summary>
    public static IEnumerable<KafkaTopic> ActiveTopicsOf(this IRelatedResources related, ResourceKey? cluster) =>
        cluster is null ? [] : related.TopicsOf(cluster).Where(topic => topic.Metadata.DeletionTimestamp is null);

    internal static Settings Settings(this KafkaTopic topic) => new(topic.Spec.Config);

    /// <summary>Returns the name as it appears in Kafka's metrics.</summary>
    private static string MetricName(string topicName) => topicName.Replace('.', '_');
}
