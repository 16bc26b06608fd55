using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Servers;

namespace GitOpsKafka.Platform.Kinds.ExternalClusters.Rules;

/// <summary>EK-01, EK-10, KT-40, KU-32 and KU-33: validates an external cluster, and the topics and users on it.</summary>
internal static class ExternalClusterRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<ExternalKafkaCluster>(
            "EK-01",
            Severity.Deny,
            "Ownership prefixes are plain, non-empty text",
            "A prefix is not a pattern, so an entry such as orders.* would match no name.",
            CheckPrefixes
        ),
        Rule.State<ExternalKafkaCluster>(
            "EK-10",
            Severity.Warn,
            "The canary requires the mode Manage",
            "The canary creates a topic and writes records, and the mode Observe writes nothing.",
            CheckCanary
        ),
        Rule.State<KafkaTopic>(
            "KT-40",
            Severity.Warn,
            "The topic is within the ownership of its external cluster",
            "The planner blocks every change of another topic.",
            CheckOwnership
        ),
        Rule.State<KafkaUser>(
            "KU-32",
            Severity.Warn,
            "The user is within the ownership of its external cluster",
            "The planner blocks every change of another user.",
            CheckOwnership
        ),
        Rule.State<KafkaUser>(
            "KU-33",
            Severity.Deny,
            "GitOpsKafka issues only SCRAM passwords on an external cluster",
            "GitOpsKafka has no CA that the brokers of an external cluster trust.",
            CheckAuthenticationType
        ),
    ];

    private static IEnumerable<Finding> CheckPrefixes(ExternalKafkaCluster cluster, RuleInput input) =>
        CheckPrefixes("topicPrefixes", cluster.Spec.Ownership?.TopicPrefixes)
            .Concat(CheckPrefixes("userPrefixes", cluster.Spec.Ownership?.UserPrefixes));

    /// <summary>Checks a list of prefixes in <c>spec.ownership</c>.</summary>
    internal static IEnumerable<Finding> CheckPrefixes(string field, IReadOnlyList<string>? prefixes)
    {
        foreach (var (index, prefix) in (prefixes ?? []).Index())
        {
            var path = FieldPath.Spec.Field("ownership").Field(field).Index(index);
            if (string.IsNullOrEmpty(prefix))
                yield return Finding.Required(path, $"must not be empty; omit {field} to allow all names");
            else if (prefix.Contains('*'))
                yield return Finding.Invalid(path, Print.Value(prefix), "is a prefix and not a pattern; remove the *");
            else if (prefix.StartsWith("User:", StringComparison.Ordinal))
                yield return Finding.Invalid(path, Print.Value(prefix), "matches no name; remove \"User:\"");
        }
    }

    private static IEnumerable<Finding> CheckCanary(ExternalKafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec is { Mode: ManagementMode.Observe, Monitoring.Canary.Enabled: true })
        {
            yield return Finding.Remark(
                FieldPath.Spec.Field("monitoring").Field("canary").Field("enabled"),
                "the canary does not run in the mode Observe; set spec.mode to Manage"
            );
        }
    }

    private static IEnumerable<Finding> CheckAuthenticationType(KafkaUser user, RuleInput input)
    {
        if (
            !ServerPolicy.ForKindOf(user.TryParentKey()).HasManagedSecurity
            && user.Spec.Authentication is { Type: not ListenerAuthenticationType.ScramSha512 and var type }
        )
        {
            yield return Finding.Invalid(
                FieldPath.Spec.Field("authentication").Field("type"),
                Print.Value(Print.EnumValue(type)),
                "is not supported on an external cluster; use scram-sha-512, or replace authentication with principal"
            );
        }
    }

    internal static IEnumerable<Finding> CheckOwnership(Resource resource, RuleInput input) =>
        ServerPolicy.Of(input.Related.FindParent<ExternalKafkaCluster>(resource)).CheckOwnership(resource) is { } block
            ? [Finding.Remark(FieldPath.Spec.Field("clusterRef"), block.Explanation)]
            : [];
}
