using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-24: a protected topic cannot be deleted.</summary>
internal static class TopicDeletionRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.Delete<KafkaTopic>(
                "KT-24",
                Severity.Deny,
                "A topic with deletionProtection cannot be deleted",
                "Kafka cannot restore the records of a deleted topic.",
                CheckProtection
            )
            .InPolicy(
                DeletionRules.ProtectionConstraint(
                    "topic \"%s\" is protected; set deletionProtection: false first"
                ) with
                {
                    Value = "has(self.spec.topicName) ? self.spec.topicName : self.metadata.name",
                }
            ),
    ];

    private static IEnumerable<Finding> CheckProtection(KafkaTopic topic, RuleInput input)
    {
        if (topic.Spec.DeletionProtection)
            yield return Finding.Forbidden(
                DeletionRules.ProtectionPath,
                $"topic {Print.Value(topic.TopicName)} is protected; set deletionProtection: false first"
            );
    }
}
