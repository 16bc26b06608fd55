using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>CT-17 and CT-18: validates a KafkaTopic in which a connector stores its schema history or its offsets.</summary>
internal static class SchemaHistoryRules
{
    /// <summary>Five years, which Debezium's own check of the topic accepts.</summary>
    private const long MinRetentionMs = 5L * 365 * 24 * 60 * 60 * 1000;

    /// <summary>The second key is that of Debezium 1.</summary>
    private static readonly ResourceIndex<KafkaConnector> ByHistoryTopic = new(connector =>
        connector.Settings().Text("schema.history.internal.kafka.topic")
        ?? connector.Settings().Text("database.history.kafka.topic")
        ?? ""
    );

    private static readonly ResourceIndex<KafkaConnector> ByOffsetsTopic = new(connector =>
        connector.Settings().Text("offsets.storage.topic") ?? ""
    );

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "CT-17",
            Severity.Deny,
            "The schema history of a Debezium connector has one partition, and keeps all its records",
            "The connector reads the whole history in order at each start, and cannot continue without it.",
            CheckTopic
        ),
        Rule.State<KafkaTopic>(
            "CT-18",
            Severity.Deny,
            "The offsets topic of a source connector is compacted",
            "With the delete policy, the offsets would expire, and the connector would read its source again.",
            CheckOffsetsTopic
        ),
    ];

    private static KafkaConnector? FindConnector(
        ResourceIndex<KafkaConnector> index,
        KafkaTopic topic,
        RuleInput input
    ) =>
        topic.TryClusterKey() is { Kind: KafkaCluster.KindName } key && !string.IsNullOrEmpty(topic.TopicName)
            ? input
                .Related.FindByIndex(index, key.Namespace, topic.TopicName)
                .FirstOrDefault(other => input.Related.ConnectOf(other)?.Spec.ClusterRef?.Name == key.Name)
            : null;

    private static IEnumerable<Finding> CheckOffsetsTopic(KafkaTopic topic, RuleInput input)
    {
        if (FindConnector(ByOffsetsTopic, topic, input) is not { } connector)
            yield break;

        var cluster = input.Related.ClusterOf(topic);
        if (!CleanupPolicy.IncludesCompact(topic, cluster) || CleanupPolicy.IncludesDelete(topic, cluster))
            yield return Finding.Forbidden(
                Settings.Path(CleanupPolicy.Key),
                $"must be compact, because KafkaConnector {connector.Metadata.Name} stores its offsets in topic "
                    + Print.Value(topic.TopicName)
            );
    }

    private static IEnumerable<Finding> CheckTopic(KafkaTopic topic, RuleInput input)
    {
        if (FindConnector(ByHistoryTopic, topic, input) is not { } connector)
            yield break;

        var cluster = input.Related.ClusterOf(topic);
        var reason =
            $"because KafkaConnector {connector.Metadata.Name} stores its schema history in topic "
            + Print.Value(topic.TopicName);
        if (TopicSize.Partitions(topic, input) is { Value: not 1 })
            yield return Finding.Forbidden(FieldPath.Spec.Field("partitions"), $"must be 1, {reason}");
        if (CleanupPolicy.IncludesCompact(topic, cluster))
            yield return Finding.Forbidden(Settings.Path(CleanupPolicy.Key), $"must be delete, {reason}");
        if (RetentionRules.EffectiveRetentionMs(topic, cluster) is >= 0 and < MinRetentionMs)
            yield return Finding.Forbidden(Settings.Path("retention.ms"), $"must be -1, {reason}");
        if (RetentionRules.EffectiveRetentionBytes(topic, cluster) is >= 0 and < long.MaxValue)
            yield return Finding.Forbidden(Settings.Path("retention.bytes"), $"must be -1, {reason}");
    }
}
