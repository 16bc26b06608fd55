using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Topics.Rules;

/// <summary>Finds related topics by their name in Kafka.</summary>
internal static class TopicLookups
{
    private static readonly ResourceIndex<KafkaTopic> ByMetricName = new(topic => MetricName(topic.TopicName));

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
            .Where(topic => topic.Spec.ClusterRef.Name == cluster.Name);

    /// <summary>Returns the name as it appears in Kafka's metrics.</summary>
    private static string MetricName(string topicName) => topicName.Replace('.', '_');
}
