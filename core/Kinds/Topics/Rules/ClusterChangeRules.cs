using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Sizing;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KC-009, KC-010 and KC-068: the changes of a cluster that its topics do not allow.</summary>
internal static class ClusterChangeRules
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
        Rule.Transition<KafkaCluster>(
            "KC-068",
            Severity.Deny,
            "Tiered storage stays enabled while a topic uses it",
            "Brokers without tiered storage fail on the configuration of such a topic, "
                + "and its remote records become unreadable.",
            CheckTieredStorageNotInUse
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
        var brokers = cluster.BrokerCount();
        return brokers >= old.BrokerCount()
            ? null
            : input
                .Related.ActiveTopicsOf(cluster.TryKey())
                .Where(topic => replicas(topic) > brokers)
                .OrderByDescending(replicas)
                .ThenBy(topic => topic.Metadata.Name, StringComparer.Ordinal)
                .FirstOrDefault();
    }

    private static IEnumerable<Finding> CheckTieredStorageNotInUse(
        KafkaCluster old,
        KafkaCluster cluster,
        RuleInput input
    )
    {
        if (
            old.Settings().IsTrue(StorageRules.TieredStorageSetting)
            && !cluster.Settings().IsTrue(StorageRules.TieredStorageSetting)
            && input
                .Related.ActiveTopicsOf(cluster.TryKey())
                .Where(topic => topic.Settings().IsTrue("remote.storage.enable"))
                .MinBy(topic => topic.Metadata.Name, StringComparer.Ordinal)
                is { } topic
        )
        {
            yield return Finding.Forbidden(
                Settings.Path(StorageRules.TieredStorageSetting),
                $"KafkaTopic {Print.Value(topic.Metadata.Name)} uses tiered storage; "
                    + "set its remote.storage.enable to false first"
            );
        }
    }
}
