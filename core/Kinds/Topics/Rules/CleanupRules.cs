using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-16 and KT-25: validates <c>cleanup.policy</c> against the rest of the topic configuration.</summary>
internal static class CleanupRules
{
    /// <summary>
    /// Unlimited retention, which causes no warning because it is how a compacted topic already behaves.
    /// </summary>
    private const long Unlimited = -1;

    private static readonly string[] RetentionKeys = ["retention.ms", "retention.bytes"];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
            "KT-16",
            Severity.Warn,
            "A topic with cleanup.policy=compact sets no retention limit",
            "Compaction keeps the last value of each key indefinitely, "
                + "so retention.ms and retention.bytes have no effect.",
            CheckRetentionHasEffect
        ),
        Rule.Transition<KafkaTopic>(
            "KT-25",
            Severity.Warn,
            "Records have keys before compaction is enabled",
            "A compacted topic rejects records without a key, so producers that send such records would fail.",
            CheckCompactionEnabled
        ),
        .. TopicConsistencyRules.All,
    ];

    private static IEnumerable<Finding> CheckRetentionHasEffect(KafkaTopic topic, RuleInput input) =>
        topic.Settings().Items(CleanupPolicy.Key) is not ["compact"]
            ? []
            : RetentionKeys
                .Where(name => topic.Settings().IsSet(name) && topic.Settings().Number(name) != Unlimited)
                .Select(name =>
                    Finding.Remark(Settings.Path(name), $"{name} has no effect with cleanup.policy=compact")
                );

    private static IEnumerable<Finding> CheckCompactionEnabled(KafkaTopic old, KafkaTopic topic, RuleInput input)
    {
        var cluster = input.Related.ClusterOf(topic);
        if (CleanupPolicy.IncludesCompact(topic, cluster) && !CleanupPolicy.IncludesCompact(old, cluster))
            yield return Finding.Remark(
                Settings.Path(CleanupPolicy.Key),
                "enabling compaction makes Kafka reject records without a key"
            );
    }
}
