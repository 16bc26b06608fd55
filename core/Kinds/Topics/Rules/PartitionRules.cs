using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-07 to KT-10: validates the partition count of a topic.</summary>
internal static class PartitionRules
{
    private const int MaxRecommendedPartitions = 1000;
    private const int MaxRecommendedPerBroker = 200;
    private const string MustBePositive = "must be at least 1";
    private const string CurrentPartitions =
        "has(oldSelf.status) && has(oldSelf.status.partitions) ? oldSelf.status.partitions : "
        + "(has(oldSelf.spec.partitions) ? oldSelf.spec.partitions : 0)";

    private const string IsOmittedOrUnchanged =
        "!has(self.spec.partitions) || (has(oldSelf.spec.partitions) && self.spec.partitions == "
        + "oldSelf.spec.partitions)";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
                "KT-07",
                Severity.Deny,
                "A topic has at least one partition",
                "Kafka cannot create a topic without partitions.",
                CheckMinimum
            )
            .InSchema(new CelConstraint("spec.partitions", "self >= 1", FieldErrorType.Invalid, MustBePositive)),
        Rule.Transition<KafkaTopic>(
                "KT-08",
                Severity.Deny,
                "The partition count cannot decrease",
                "Kafka cannot remove partitions from a topic.",
                CheckNoDecrease
            )
            // Unlike the schema, a policy can exempt a worker that reverts a manual increase.
            .InPolicy(
                new CelConstraint(
                    "spec.partitions",
                    $"{IsOmittedOrUnchanged} || self.spec.partitions >= ({CurrentPartitions})",
                    FieldErrorType.Invalid,
                    "cannot decrease from %d"
                )
                {
                    Value = CurrentPartitions,
                }
            ),
        Rule.Transition<KafkaTopic>(
            "KT-09",
            Severity.Warn,
            "Partitions are not added to a compacted topic",
            "Keys would map to different partitions, and compaction would never remove their old values.",
            CheckCompactedTopicIncrease
        ),
        Rule.State<KafkaTopic>(
            "KT-10",
            Severity.Warn,
            "A topic has at most 1000 partitions, and at most 200 per broker",
            "Each partition uses memory and open files, and makes every failover take longer.",
            CheckRecommendedMaximum
        ),
    ];

    private static FieldPath PartitionsPath => FieldPath.Spec.Field("partitions");

    private static IEnumerable<Finding> CheckMinimum(KafkaTopic topic, RuleInput input)
    {
        if (topic.Spec.Partitions is { } partitions and < 1)
            yield return Finding.Invalid(PartitionsPath, partitions, MustBePositive);
    }

    private static IEnumerable<Finding> CheckNoDecrease(KafkaTopic old, KafkaTopic topic, RuleInput input)
    {
        // Compare with the count in Kafka, so that a manual increase that was never applied can be reverted.
        var current = old.Status?.Partitions ?? old.Spec.Partitions;
        if (topic.Spec.Partitions is not { } partitions || current is null || partitions >= current)
            yield break;
        var finding = Finding.Invalid(PartitionsPath, partitions, $"cannot decrease from {current}");
        // If partitions were added outside the manifest, only warn, so that edits of other fields are still allowed.
        yield return topic.Spec.Partitions == old.Spec.Partitions ? finding.AsWarning() : finding;
    }

    private static IEnumerable<Finding> CheckCompactedTopicIncrease(KafkaTopic old, KafkaTopic topic, RuleInput input)
    {
        var before = old.Spec.Partitions ?? old.Status?.Partitions;
        if (topic.Spec.Partitions > before && CleanupPolicy.IncludesCompact(topic, input.Related.ClusterOf(topic)))
            yield return Finding.Remark(
                PartitionsPath,
                "adding partitions to a compacted topic changes the mapping of keys to partitions"
            );
    }

    private static IEnumerable<Finding> CheckRecommendedMaximum(KafkaTopic topic, RuleInput input)
    {
        var partitions = topic.Spec.Partitions;
        if (
            input.Related.ClusterOf(topic)?.BrokerCount() is > 0 and { } brokers
            && partitions > (long)MaxRecommendedPerBroker * brokers
        )
            yield return Finding.Remark(
                PartitionsPath,
                $"{partitions} partitions on {Print.Count(brokers, "broker")} exceed the recommended maximum "
                    + $"of {MaxRecommendedPerBroker} per broker for one topic"
            );
        else if (partitions > MaxRecommendedPartitions)
            yield return Finding.Remark(
                PartitionsPath,
                $"{partitions} partitions exceed the recommended maximum of {MaxRecommendedPartitions} per topic"
            );
    }
}
