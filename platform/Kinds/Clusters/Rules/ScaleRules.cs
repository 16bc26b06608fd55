using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>KC-009 and KC-010: the minimum number of brokers after a scale-in.</summary>
internal static class ScaleRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Transition<KafkaCluster>(
            "KC-009",
            Severity.Deny,
            "A scale-in keeps enough brokers for the existing replicas",
            "Each replica of a partition needs its own broker, so the removed brokers could never be drained.",
            CheckExistingReplicas
        ),
        Rule.Transition<KafkaCluster>(
            "KC-010",
            Severity.Deny,
            "A scale-in keeps enough brokers for every topic's replicationFactor",
            "The topic could no longer have the number of replicas that its KafkaTopic specifies.",
            CheckDesiredReplicas
        ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("brokers").Field("replicas");

    private static IEnumerable<Finding> CheckExistingReplicas(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input
    ) =>
        FindMostReplicatedTopic(old, cluster, input, topic => topic.Status?.ReplicationFactor ?? 0) is { } topic
            ?
            [
                Finding.Invalid(
                    Path,
                    cluster.Spec.Brokers.Replicas,
                    $"topic {Print.Value(topic.TopicName)} still has {topic.Status?.ReplicationFactor} "
                        + "replicas of each partition; keep at least that many brokers, or lower its "
                        + "replicationFactor first"
                ),
            ]
            : [];

    private static IEnumerable<Finding> CheckDesiredReplicas(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        FindMostReplicatedTopic(old, cluster, input, topic => topic.Spec.ReplicationFactor ?? 0) is { } topic
            ?
            [
                Finding.Invalid(
                    Path,
                    cluster.Spec.Brokers.Replicas,
                    $"KafkaTopic {Print.Value(topic.Metadata.Name)} has replicationFactor "
                        + $"{topic.Spec.ReplicationFactor}"
                ),
            ]
            : [];

    /// <summary>
    /// Returns the topic with the most replicas if brokers are removed and it needs more than remain. Otherwise returns
    /// null.
    /// </summary>
    private static KafkaTopic? FindMostReplicatedTopic(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input,
        Func<KafkaTopic, int> replicas
    )
    {
        var brokers = cluster.Spec.Brokers.Replicas;
        return brokers >= old.Spec.Brokers.Replicas
            ? null
            : input
                .Related.ActiveTopicsOf(cluster.TryKey())
                .Where(topic => replicas(topic) > brokers)
                .OrderByDescending(replicas)
                .ThenBy(topic => topic.Metadata.Name, StringComparer.Ordinal)
                .FirstOrDefault();
    }
}
