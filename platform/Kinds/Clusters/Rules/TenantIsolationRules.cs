using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;
using GitOpsKafka.Platform.Tenancy;

namespace GitOpsKafka.Platform.Kinds.Clusters.Rules;

/// <summary>TN-05 and TN-08: a cluster that has tenants enforces ACLs on them.</summary>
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
        Rule.State<KafkaCluster>(
            "TN-08",
            Severity.Warn,
            "A super user does not have a tenant's prefix",
            "The tenant may have used the name before, and its credential would then have every permission.",
            CheckSuperUsers
        ),
    ];

    /// <summary>Returns whether every client may use a resource that has no ACL.</summary>
    public static bool AllowsEveryone(KafkaCluster cluster) => new Settings(cluster.Spec.Config).IsTrue(AllowEveryone);

    private static IEnumerable<Finding> CheckSuperUsers(KafkaCluster cluster, RuleInput input) =>
        from entry in (cluster.Spec.Authorization?.SuperUsers ?? []).Index()
        where entry.Item is not null && TenantRules.HasUserPrefix(cluster, entry.Item)
        select Finding.Invalid(
            FieldPath.Spec.Field("authorization").Field("superUsers").Index(entry.Index),
            Print.Value(entry.Item),
            TenantRules.NameOfTenant
        );

    private static IEnumerable<Finding> CheckAuthorization(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec is { Tenants.Count: > 0, Authorization: null })
            yield return Finding.FieldRemark(
                FieldPath.Spec.Field("tenants"),
                "the clients of each tenant can use every topic; set spec.authorization.type to simple to isolate them"
            );
        if (cluster.Spec.Tenants is { Count: > 0 } && AllowsEveryone(cluster))
            yield return Finding.FieldRemark(
                Settings.Path(AllowEveryone),
                "lets the clients of each tenant use every topic that has no ACL; remove it to isolate them"
            );
    }
}
