namespace GitOpsKafka.Core.Kinds.ExternalClusters.Rules;

/// <summary>EK-01, EK-10, KT-40 and KU-32: validates an external cluster and its ownership.</summary>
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
    ];

    public static Rule Ownership<T>(string id, string noun)
        where T : Resource =>
        Rule.State<T>(
            id,
            Severity.Warn,
            $"The {noun} is within the ownership of its external cluster",
            $"The planner blocks every change of another {noun}.",
            CheckOwnership
        );

    private static IEnumerable<Finding> CheckPrefixes(ExternalKafkaCluster cluster, RuleInput input) =>
        CheckPrefixes("topicPrefixes", cluster.Spec.Ownership?.TopicPrefixes)
            .Concat(CheckPrefixes("userPrefixes", cluster.Spec.Ownership?.UserPrefixes))
            .Concat(CheckPrefixes("groupPrefixes", cluster.Spec.Ownership?.GroupPrefixes));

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

    private static IEnumerable<Finding> CheckOwnership(Resource resource, RuleInput input) =>
        ServerPolicy.Of(input.Related.FindParent<ExternalKafkaCluster>(resource)).CheckOwnership(resource) is { } block
            ? [Finding.Remark(FieldPath.Spec.Field("clusterRef"), block.Explanation)]
            : [];
}
