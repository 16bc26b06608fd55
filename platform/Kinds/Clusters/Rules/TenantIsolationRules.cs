using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>TN-05: a cluster that has tenants enforces ACLs.</summary>
internal static class TenantIsolationRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "TN-05",
            Severity.Warn,
            "A cluster that has tenants has authorization",
            "Grants limit only the resources of a tenant. Without ACLs, its clients can read and delete every topic.",
            CheckAuthorization
        ),
    ];

    private static IEnumerable<Finding> CheckAuthorization(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec is { Tenants.Count: > 0, Authorization: null })
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("tenants"),
                "the clients of each tenant can use every topic; set spec.authorization to isolate them"
            );
    }
}
