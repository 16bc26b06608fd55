using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>TN-05: a cluster that has tenants enforces ACLs.</summary>
internal static class TenantIsolationRules
{
    private const string AllowEveryone = "allow.everyone.if.no.acl.found";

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

    /// <summary>Returns whether every client may use a resource that has no ACL.</summary>
    public static bool AllowsEveryone(KafkaCluster cluster) => new Settings(cluster.Spec.Config).IsTrue(AllowEveryone);

    private static IEnumerable<Finding> CheckAuthorization(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec is { Tenants.Count: > 0, Authorization: null })
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("tenants"),
                "the clients of each tenant can use every topic; set spec.authorization to isolate them"
            );
        if (cluster.Spec.Tenants is { Count: > 0 } && AllowsEveryone(cluster))
            yield return Finding.FieldRemark(
                Settings.Path(AllowEveryone),
                "lets the clients of each tenant use every topic that has no ACL; remove it to isolate them"
            );
    }
}
