using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>
/// KT-19 and KT-20: checks that the maximum record size of a topic fits the limits of brokers and consumers.
/// </summary>
internal static class MessageSizeRules
{
    private const string MaxMessageBytesKey = "max.message.bytes";

    // The consumer's default max.partition.fetch.bytes, plus 12 bytes for the batch header, which equals Kafka's
    // default max.message.bytes. Source:
    // https://kafka.apache.org/documentation/#consumerconfigs_max.partition.fetch.bytes.
    private const long DefaultFetchBytes = 1_048_576 + 12;

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-19",
            Severity.Deny,
            "max.message.bytes fits the cluster's request and replica fetch limits",
            "Producers cannot send a record that exceeds socket.request.max.bytes. "
                + "Records that exceed replica.fetch.max.bytes replicate one at a time.",
            CheckClusterLimits
        ),
        Rule.State<KafkaTopic>(
            "KT-20",
            Severity.Warn,
            "max.message.bytes fits the default consumer fetch size",
            "Consumers with the default max.partition.fetch.bytes read larger records one per fetch, "
                + "which lowers throughput.",
            CheckConsumerFetchSize
        ),
    ];

    private static IEnumerable<Finding> CheckClusterLimits(KafkaTopic topic, RuleInput input)
    {
        if (
            topic.Settings().Number(MaxMessageBytesKey) is not { } maxMessageBytes
            || input.Related.ClusterOf(topic) is not { } cluster
        )
            yield break;
        var path = Settings.Path(MaxMessageBytesKey);
        var ofCluster = $"of cluster {Print.Value(cluster.Metadata.Name)}";
        if (
            cluster.EffectiveNumber("socket.request.max.bytes") is { } maxRequestBytes
            && maxMessageBytes > maxRequestBytes
        )
            yield return Finding.Invalid(
                path,
                $"{maxMessageBytes}",
                $"exceeds socket.request.max.bytes {maxRequestBytes} {ofCluster}"
            );
        else if (
            cluster.EffectiveNumber("replica.fetch.max.bytes") is { } maxFetchBytes
            && maxMessageBytes > Math.Max(maxFetchBytes, DefaultFetchBytes)
        )
            yield return Finding
                .Remark(
                    path,
                    $"{MaxMessageBytesKey} {maxMessageBytes} exceeds replica.fetch.max.bytes {maxFetchBytes} "
                        + $"{ofCluster}, so large records replicate one at a time"
                )
                .AsWarning();
    }

    private static IEnumerable<Finding> CheckConsumerFetchSize(KafkaTopic topic, RuleInput input)
    {
        if (topic.Settings().Number(MaxMessageBytesKey) > DefaultFetchBytes)
            yield return Finding.Remark(
                Settings.Path(MaxMessageBytesKey),
                "max.message.bytes exceeds the default consumer fetch size, so consumers read large "
                    + "records one at a time"
            );
    }
}
