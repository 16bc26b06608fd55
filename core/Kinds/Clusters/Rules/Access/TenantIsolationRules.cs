using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>TN-05 and TN-08 to TN-10: a tenant of a cluster gets no access outside its grant.</summary>
internal static class TenantIsolationRules
{
    private const string AllowEveryone = "allow.everyone.if.no.acl.found";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "TN-05",
            Severity.Deny,
            "A cluster whose tenants can have users enforces ACLs",
            "Grants limit only the resources of a tenant. Without ACLs, its clients can read and delete every topic. "
                + "For a tenant without userPrefixes, the rule only warns.",
            CheckAuthorization
        ),
        Rule.State<KafkaCluster>(
            "TN-08",
            Severity.Deny,
            "A super user does not have a tenant's prefix",
            "The tenant may have used the name before, and its credential would then have every permission.",
            CheckSuperUsers
        ),
    ];

    /// <summary>Returns whether every client may use a resource that has no ACL.</summary>
    public static bool AllowsEveryone(KafkaCluster cluster) => new Settings(cluster.Spec.Config).IsTrue(AllowEveryone);

    /// <summary>Creates the rule that no prefix of a tenant covers the topics or the group of a service.</summary>
    /// <param name="clusterOf">Returns the name of the service's KafkaCluster, or null if it has none.</param>
    public static Rule ProtectState<T>(
        string id,
        string why,
        Func<T, string?> clusterOf,
        Func<T, IEnumerable<string>> topicsOf,
        Func<T, string> groupOf
    )
        where T : Resource
    {
        var kind = typeof(T).Name;
        var title = $"No prefix of a tenant covers the internal topics or the group of a {kind}";
        return Rule.State<Resource>(id, Severity.Deny, title, why, Check).For(KafkaCluster.KindName, kind);

        IEnumerable<Finding> Check(Resource subject, RuleInput input) =>
            subject switch
            {
                KafkaCluster { Spec.Tenants.Count: > 0 } cluster => input
                    .Related.OfKind<T>(cluster.Metadata.Namespace)
                    .Where(service => clusterOf(service) == cluster.Metadata.Name)
                    .SelectMany(service => FindCovered(cluster, service)),
                T service
                    when clusterOf(service) is { } name
                        && input.Related.FindSiblingCluster(service, name) is { } cluster => FindCovered(
                        cluster,
                        service
                    )
                    .Select(found =>
                        Finding.Forbidden(
                            FieldPath.Spec.Field("clusterRef"),
                            $"the prefix {found.Found} in the cluster's spec.tenants {found.Detail}"
                        )
                    ),
                _ => [],
            };

        IEnumerable<Finding> FindCovered(KafkaCluster cluster, T service) =>
            from entry in TenantRules.TenantsOf(cluster)
            from field in new[]
            {
                (Name: "topicPrefixes", Prefixes: entry.Tenant.TopicPrefixes, Used: topicsOf(service)),
                (Name: "readableTopicPrefixes", Prefixes: entry.Tenant.ReadableTopicPrefixes, Used: topicsOf(service)),
                (
                    Name: "groupPrefixes",
                    Prefixes: entry.Tenant.GroupPrefixes,
                    Used: Enumerable.Repeat(groupOf(service), 1)
                ),
            }
            from prefix in (field.Prefixes ?? []).Index()
            let name = field.Used.FirstOrDefault(used => used is not null && TenantGrant.Covers([prefix.Item], used))
            where name is not null
            select Finding.Invalid(
                entry.Path.Field(field.Name).Index(prefix.Index),
                Print.Value(prefix.Item),
                $"covers {Print.Value(name)}, which {kind} {service.Metadata.Name} uses internally; "
                    + "choose another prefix or another name"
            );
    }

    private static IEnumerable<Finding> CheckSuperUsers(KafkaCluster cluster, RuleInput input) =>
        from entry in AuthorizationRules.SuperUsersOf(cluster)
        where TenantRules.HasUserPrefix(cluster, entry.Item)
        select Finding.Invalid(entry.Path, Print.Value(entry.Item), TenantRules.NameOfTenant);

    private static IEnumerable<Finding> CheckAuthorization(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.Authorization is not null && !AllowsEveryone(cluster))
            yield break;
        var detail = cluster.Spec.Authorization is null
            ? "the clients of this tenant could use every topic; set spec.authorization.type to simple"
            : $"the clients of this tenant could use every topic that has no ACL; remove {AllowEveryone}";
        foreach (var (path, tenant) in TenantRules.TenantsOf(cluster))
        {
            // An existing violation must not excuse a further namespace.
            var finding = Finding.Forbidden(path, detail).WithHiddenValue(string.Join(' ', tenant.Namespaces ?? []));
            yield return tenant.UserPrefixes is { Count: > 0 }
                ? finding
                : Finding.FieldRemark(path, detail).AsWarning();
        }
    }
}
