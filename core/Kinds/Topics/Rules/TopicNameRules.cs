using System.Text.RegularExpressions;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Rules.General;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics.Rules;

/// <summary>KT-01 to KT-06: validates the name of a topic in Kafka.</summary>
internal static partial class TopicNameRules
{
    private const string ValidNamePattern = "[a-zA-Z0-9._-]{1,249}";
    private const string MustMatch = $"must match {ValidNamePattern}";
    private const string NotDots = "must not be \".\" or \"..\"";
    private const string InternalTopicForbidden = "is an internal Kafka topic, which cannot be managed";

    private static readonly string[] InternalTopics =
    [
        "__consumer_offsets",
        "__transaction_state",
        "__share_group_state",
        "__cluster_metadata",
        "__remote_log_metadata",
        CanaryTopic.Name,
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaTopic>(
                "KT-01",
                Severity.Deny,
                "The topic name is valid in Kafka",
                "Kafka rejects a name unless it has 1 to 249 ASCII letters, digits, dots, underscores and hyphens. "
                    + "It also rejects the names \".\" and \"..\".",
                CheckNameIsValid
            )
            .InPolicy(
                new CelConstraint(
                    "spec.topicName",
                    $"!has(self.spec.topicName) || self.spec.topicName.matches('^{ValidNamePattern}$')",
                    FieldErrorType.Invalid,
                    MustMatch
                ),
                new CelConstraint(
                    "spec.topicName",
                    "!has(self.spec.topicName) || !(self.spec.topicName in ['.', '..'])",
                    FieldErrorType.Invalid,
                    NotDots
                )
            ),
        Rule.State<KafkaTopic>(
            "KT-02",
            Severity.Deny,
            "Topic names differ by more than dots and underscores",
            "Kafka replaces dots with underscores in metric names, so it rejects the second of two such topics.",
            CheckMetricNameCollision
        ),
        Rule.State<KafkaTopic>(
            "KT-03",
            Severity.Warn,
            "A topic name does not mix dots and underscores",
            "Kafka treats dots and underscores as the same character in metric names, "
                + "so the name could collide with another topic.",
            CheckMixedSeparators
        ),
        Rule.State<KafkaTopic>(
                "KT-04",
                Severity.Deny,
                "Kafka's internal topics are not managed",
                "Kafka creates and configures these topics itself, and changing or deleting one can break the cluster. "
                    + "The worker manages the canary topic.",
                CheckNotInternal
            )
            .InPolicy(
                new CelConstraint(
                    "spec.topicName",
                    $"!has(self.spec.topicName) || !(self.spec.topicName in ['{string.Join("', '", InternalTopics)}'])",
                    FieldErrorType.Forbidden,
                    InternalTopicForbidden
                )
            ),
        ImmutableNameRule.Create<KafkaTopic>(
            "KT-05",
            "The topic name is immutable",
            "Kafka cannot rename a topic, so the records would remain in the old topic.",
            "topicName",
            topic => topic.TopicName
        ),
        Rule.State<KafkaTopic>(
            "KT-06",
            Severity.Deny,
            "Only one KafkaTopic manages each topic",
            "Two resources would keep overwriting each other's changes.",
            CheckNameIsUnique
        ),
    ];

    /// <summary>Returns whether no KafkaTopic may manage the topic.</summary>
    public static bool IsInternal(string name) => InternalTopics.Contains(name);

    private static IEnumerable<Finding> CheckNameIsValid(KafkaTopic topic, RuleInput input)
    {
        if (!ValidNameRegex().IsMatch(topic.TopicName))
            yield return Finding.Invalid(NamePath(topic), Print.Value(topic.TopicName), MustMatch);
        else if (topic.TopicName is "." or "..")
            yield return Finding.Invalid(NamePath(topic), Print.Value(topic.TopicName), NotDots);
    }

    private static IEnumerable<Finding> CheckMetricNameCollision(KafkaTopic topic, RuleInput input) =>
        TopicsWithSameMetricName(topic, input)
            .Where(other => other.TopicName != topic.TopicName)
            .Select(other =>
                Finding.Invalid(
                    NamePath(topic),
                    Print.Value(topic.TopicName),
                    $"collides with topic {Print.Value(other.TopicName)} in metric names"
                )
            );

    private static IEnumerable<Finding> CheckMixedSeparators(KafkaTopic topic, RuleInput input)
    {
        if (topic.TopicName.Contains('.') && topic.TopicName.Contains('_'))
            yield return Finding.Remark(
                NamePath(topic),
                $"topic name {Print.Value(topic.TopicName)} mixes \".\" and \"_\", so its metric names may "
                    + "collide with those of another topic"
            );
    }

    private static IEnumerable<Finding> CheckNotInternal(KafkaTopic topic, RuleInput input)
    {
        if (IsInternal(topic.TopicName))
            yield return Finding.Forbidden(NamePath(topic), InternalTopicForbidden);
    }

    private static IEnumerable<Finding> CheckNameIsUnique(KafkaTopic topic, RuleInput input) =>
        TopicsWithSameMetricName(topic, input)
            .Where(other => other.TopicName == topic.TopicName)
            .Select(other =>
                Finding.Duplicate(
                    NamePath(topic),
                    Print.Value(topic.TopicName),
                    TenantAccess.IsHiddenFrom(topic, other)
                        ? "managed in another namespace"
                        : $"managed by {other.Metadata.Namespace}/{other.Metadata.Name}"
                )
            );

    /// <summary>
    /// Returns the other topics of the cluster that have the same name if dots and underscores are treated as equal.
    /// Topics that do not hold their names, and those that are not entitled to them, are excluded.
    /// </summary>
    private static IEnumerable<KafkaTopic> TopicsWithSameMetricName(KafkaTopic topic, RuleInput input) =>
        topic.TryClusterKey() is not { } cluster
            ? []
            : input
                .Related.TopicsCollidingWith(cluster, topic.TopicName)
                .Where(other =>
                    other.HoldsName()
                    && (other.Metadata.Namespace, other.Metadata.Name)
                        != (topic.Metadata.Namespace, topic.Metadata.Name)
                    && input.Related.MayBeEntitled(other)
                    && input.Related.MayBeEntitled(topic)
                );

    public static FieldPath NamePath(KafkaTopic topic) =>
        topic.Spec.TopicName is null ? FieldPath.Name : FieldPath.Spec.Field("topicName");

    [GeneratedRegex($"^{ValidNamePattern}\\z")]
    private static partial Regex ValidNameRegex();
}
