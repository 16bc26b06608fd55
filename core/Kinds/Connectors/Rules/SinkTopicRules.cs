using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Connectors.Rules;

/// <summary>
/// CT-03 and CT-06: validates which topics a sink reads and how it handles records that it cannot process.
/// </summary>
internal static class SinkTopicRules
{
    internal const string TopicsKey = "topics";
    private const string TopicsRegexKey = "topics.regex";
    private const string LogKey = "errors.log.enable";
    internal const string DeadLetterTopicKey = "errors.deadletterqueue.topic.name";
    private const string DeadLetterReplicationFactorKey = "errors.deadletterqueue.topic.replication.factor";

    /// <summary>
    /// Kafka's default for <see cref="DeadLetterReplicationFactorKey"/>. Source:
    /// https://kafka.apache.org/documentation/#sinkconnectconfigs.
    /// </summary>
    private const int DefaultReplicationFactor = 3;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnector>(
            "CT-03",
            Severity.Deny,
            "A sink sets exactly one of topics and topics.regex",
            "Connect rejects a sink connector that sets both or neither.",
            CheckTopicSelection
        ),
        Rule.State<KafkaConnector>(
            "CT-06",
            Severity.Deny,
            "With errors.tolerance=all, a connector has a dead letter queue or sets errors.log.enable",
            "Connect otherwise skips failed records silently. A dead letter queue with more replicas than there "
                + "are brokers causes a warning, because Connect cannot create it.",
            CheckErrorHandling
        ),
    ];

    private static IEnumerable<Finding> CheckTopicSelection(KafkaConnector connector, RuleInput input)
    {
        if (!connector.IsSink(input.Related))
            yield break;
        var (hasTopics, hasRegex) = (HasValue(connector, TopicsKey), HasValue(connector, TopicsRegexKey));
        if (hasTopics && hasRegex)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("config"),
                $"set either \"{TopicsKey}\" or \"{TopicsRegexKey}\""
            );
        if (!hasTopics && !hasRegex)
            yield return Finding.Required(
                Settings.Path(TopicsKey),
                $"a sink connector must set either {TopicsKey} or {TopicsRegexKey}"
            );
    }

    private static IEnumerable<Finding> CheckErrorHandling(KafkaConnector connector, RuleInput input)
    {
        var settings = connector.Settings();
        if (!HasValue(connector, DeadLetterTopicKey))
        {
            if (settings.Text("errors.tolerance")?.Trim() == "all" && !HasValue(connector, LogKey))
                yield return Finding.Forbidden(
                    Settings.Path("errors.tolerance"),
                    "the value all silently drops failed records; configure a dead letter queue, "
                        + $"or set {LogKey} to true to log them or to false to accept that"
                );
            yield break;
        }

        var factor = settings.Number(DeadLetterReplicationFactorKey) ?? DefaultReplicationFactor;
        if (
            input.Related.ConnectOf(connector) is { } connect
            && input.Related.ClusterOf(connect) is { } cluster
            && factor > cluster.BrokerCount()
        )
            yield return Finding
                .Remark(
                    Settings.Path(DeadLetterReplicationFactorKey),
                    $"{DeadLetterReplicationFactorKey} {factor} exceeds the "
                        + $"{Print.Count(cluster.BrokerCount(), "broker")} of "
                        + $"{Print.Value(cluster.Metadata.Name)}"
                )
                .AsWarning();
    }

    private static bool HasValue(KafkaConnector connector, string name) =>
        !string.IsNullOrWhiteSpace(connector.Settings().Text(name));
}
