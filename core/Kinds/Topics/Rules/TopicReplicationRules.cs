using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-11 to KT-13: validates the replication factor of a topic.</summary>
internal static class TopicReplicationRules
{
    private const string MinIsrKey = "min.insync.replicas";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-11",
            Severity.Deny,
            "The replication factor does not exceed the broker count",
            "Each replica of a partition needs its own broker, so Kafka could not place all replicas.",
            CheckBrokerCount
        ),
        Rule.State<KafkaTopic>(
            "KT-12",
            Severity.Deny,
            "The replication factor is 1 to 32767 and at least min.insync.replicas",
            "Kafka rejects a factor outside this range. With a higher min.insync.replicas, "
                + "every replica must be in sync, so any broker restart blocks producers that use acks=all.",
            CheckRange
        ),
        Rule.State<KafkaTopic>(
            "KT-13",
            Severity.Warn,
            "The topic tolerates the loss of one broker",
            "If min.insync.replicas equals the replication factor, "
                + "a broker restart blocks producers that use acks=all. "
                + "With a single replica, a lost disk loses records.",
            CheckFaultTolerance
        ),
    ];

    private static FieldPath ReplicationFactorPath => FieldPath.Spec.Field("replicationFactor");

    private static IEnumerable<Finding> CheckBrokerCount(KafkaTopic topic, RuleInput input)
    {
        if (input.Related.ClusterOf(topic) is { } cluster && topic.Spec.ReplicationFactor > cluster.BrokerCount())
        {
            yield return Finding.Invalid(
                ReplicationFactorPath,
                topic.Spec.ReplicationFactor.Value,
                $"cluster {Print.Value(cluster.Metadata.Name)} has " + $"{Print.Count(cluster.BrokerCount(), "broker")}"
            );
        }
    }

    private static IEnumerable<Finding> CheckRange(KafkaTopic topic, RuleInput input)
    {
        if (topic.Spec.ReplicationFactor is { } desired and (< 1 or > short.MaxValue))
        {
            yield return Finding.Invalid(ReplicationFactorPath, desired, $"must be between 1 and {short.MaxValue}");
        }
        else if (
            topic.Settings().Number(MinIsrKey) is { } minimum
            && TopicSize.ReplicationFactor(topic, input) is { } factor
            && minimum > factor.Value
        )
        {
            yield return Finding.Invalid(
                Settings.Path(MinIsrKey),
                $"{minimum}",
                $"must not exceed replicationFactor {factor}, because Kafka would wait for every replica and "
                    + "any broker restart would block producers that use acks=all"
            );
        }
    }

    private static IEnumerable<Finding> CheckFaultTolerance(KafkaTopic topic, RuleInput input)
    {
        if (TopicSize.ReplicationFactor(topic, input) is not { } size)
            yield break;
        var (factor, cluster) = (size.Value, input.Related.ClusterOf(topic));
        // Most topics inherit min.insync.replicas from the cluster. Kafka caps that value at the replication factor.
        var minimum = topic.Settings().Number(MinIsrKey) ?? Math.Min(cluster?.EffectiveNumber(MinIsrKey) ?? 1, factor);
        if (factor > 1 && minimum == factor)
            yield return Finding.Remark(
                Settings.Path(MinIsrKey),
                $"{MinIsrKey} {factor} equals replicationFactor {size}, so any broker restart blocks "
                    + "producers that use acks=all"
            );
        if (factor == 1 && cluster?.BrokerCount() is >= 3 and { } brokers)
            yield return Finding.Remark(
                ReplicationFactorPath,
                $"replicationFactor {size} in a cluster of {brokers} brokers risks data loss if one broker fails"
            );
    }
}
