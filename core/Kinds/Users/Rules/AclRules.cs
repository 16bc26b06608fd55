using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>
/// KU-02, KU-07, KU-08, KU-09, KU-11 and KU-12: finds ACLs that Kafka would reject, or would store but never apply.
/// </summary>
internal static class AclRules
{
    private const string NotForCluster = "not allowed for resource type cluster; remove it";

    private const string NameRequired = $"specify a resource name, or \"{AclBinding.Wildcard}\" for all names";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "KU-02",
            Severity.Deny,
            "ACLs require a cluster with authorization",
            "Without an authorizer, Kafka allows every operation and rejects requests to create ACLs.",
            CheckAuthorizationIsEnabled
        ),
        Rule.State<KafkaUser>(
            "KU-07",
            Severity.Deny,
            "ACL operations are valid for the resource type",
            "Kafka stores an ACL with any other operation, but the ACL has no effect.",
            CheckOperations
        ),
        Rule.State<KafkaUser>(
                "KU-08",
                Severity.Deny,
                "Every ACL resource except the cluster has a name",
                "Kafka rejects an ACL without a resource name, and the name of the cluster resource is fixed.",
                CheckResourceNames
            )
            .InPolicy(
                ForEachAcl("type == 'cluster' || has(acl.resource.name)", FieldErrorType.Required, NameRequired),
                ForEachAcl(
                    $"type != 'cluster' || !has(acl.resource.name) || acl.resource.name == '{AclBinding.ClusterName}'",
                    FieldErrorType.Forbidden,
                    $"a name is {NotForCluster}"
                )
            ),
        Rule.State<KafkaUser>(
                "KU-09",
                Severity.Deny,
                "Cluster ACLs do not use patternType: prefixed",
                "There is only one cluster resource, so a prefix has nothing else to match.",
                CheckPatternTypes
            )
            .InPolicy(
                ForEachAcl(
                    "type != 'cluster' || acl.resource.patternType != 'prefixed' || "
                        + ExternalClusterExtensions.IsReferencedExpression,
                    FieldErrorType.Forbidden,
                    $"patternType prefixed is {NotForCluster}"
                )
            ),
        Rule.State<KafkaUser>(
            "KU-11",
            Severity.Deny,
            "ACL hosts are IP addresses in the format that brokers use",
            "Brokers compare hosts as text, so a host name, "
                + "a CIDR block or an abbreviated address such as ::1 never matches.",
            CheckHosts
        ),
        Rule.State<KafkaUser>(
            "KU-12",
            Severity.Deny,
            "No operation is both allowed and denied",
            "A denial always takes precedence, so the manifest would show a permission that the user does not have.",
            CheckDuplicates
        ),
    ];

    /// <summary>
    /// Creates a policy constraint on every ACL. A policy cannot report the index of an ACL, so its message must name
    /// the field.
    /// </summary>
    /// <param name="condition">
    /// A CEL condition, which is appended to <c>acl.resource.</c> and starts with <c>type</c>.
    /// </param>
    private static CelConstraint ForEachAcl(string condition, FieldErrorType type, string detail) =>
        new("spec.acls", $"!has(self.spec.acls) || self.spec.acls.all(acl, acl.resource.{condition})", type, detail);

    private static IEnumerable<Finding> CheckAuthorizationIsEnabled(KafkaUser user, RuleInput input)
    {
        if (AclEntry.Of(user).Any() && input.Related.ClusterOf(user) is { Spec.Authorization: null } cluster)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("acls"),
                $"cluster {Print.Value(cluster.Metadata.Name)} has no authorizer; "
                    + "set its spec.authorization.type to simple or remove the ACLs"
            );
    }

    private static IEnumerable<Finding> CheckOperations(KafkaUser user, RuleInput input)
    {
        var version = input.Related.ClusterOf(user)?.VersionOrNewest() ?? KafkaVersions.Newest;
        return from entry in AclEntry.Of(user)
            let supported = AclOperations.SupportedBy(entry.Resource.Type, version)
            from listed in entry.Operations
            where !supported.Contains(listed.Operation)
            select new Finding(
                listed.Path,
                FieldErrorType.NotSupported,
                Print.Value(Print.EnumValue(listed.Operation)),
                $"for resource type {Print.Value(Print.EnumValue(entry.Resource.Type))}: "
                    + $"{Print.Supported(supported.Select(Print.EnumValue))}"
            );
    }

    private static IEnumerable<Finding> CheckResourceNames(KafkaUser user, RuleInput input)
    {
        foreach (var entry in AclEntry.Of(user))
        {
            var path = entry.ResourcePath.Field("name");
            if (
                entry.Resource.Type == AclResourceType.Cluster
                && entry.Resource.Name is not (null or AclBinding.ClusterName)
            )
                yield return Finding.Forbidden(path, NotForCluster);
            else if (entry.Resource.Type != AclResourceType.Cluster && string.IsNullOrEmpty(entry.Resource.Name))
                yield return Finding.Required(path, NameRequired);
        }
    }

    /// <summary>
    /// Rejects a prefixed cluster ACL. The CRD schema rejects other pattern types, such as match, which only apply to
    /// ACL searches.
    /// </summary>
    private static IEnumerable<Finding> CheckPatternTypes(KafkaUser user, RuleInput input) =>
        from entry in AclEntry.Of(user)
        where entry.Resource is { Type: AclResourceType.Cluster, PatternType: AclPatternType.Prefixed }
        select Finding.Forbidden(entry.ResourcePath.Field("patternType"), NotForCluster);

    private static IEnumerable<Finding> CheckHosts(KafkaUser user, RuleInput input) =>
        from entry in AclEntry.Of(user)
        let host = entry.Acl.Host
        where host != AclBinding.Wildcard
        let normalized = ClientHost.Normalize(host)
        where normalized != host
        select Finding.Invalid(
            entry.Path.Field("host"),
            Print.Value(host),
            normalized is null
                ? "must be an IP address or \"*\""
                : $"must be in the format that brokers use: {normalized}"
        );

    private static IEnumerable<Finding> CheckDuplicates(KafkaUser user, RuleInput input)
    {
        var seen = new Dictionary<(AclResource, string, AclOperation), AclEntry>();
        foreach (var entry in AclEntry.Of(user))
        {
            var duplicates = entry
                .Operations.Where(listed => !seen.TryAdd((entry.Resource, entry.Acl.Host, listed.Operation), entry))
                .ToList();
            foreach (var (path, operation) in duplicates)
                yield return DescribeDuplicate(
                    path,
                    Print.Value(Print.EnumValue(operation)),
                    entry,
                    seen[(entry.Resource, entry.Acl.Host, operation)]
                );
        }
    }

    /// <summary>A repeated ACL is harmless, because Kafka stores it once. A contradiction is an error.</summary>
    private static Finding DescribeDuplicate(FieldPath path, string operation, AclEntry entry, AclEntry first)
    {
        if (first.Acl.Permission != entry.Acl.Permission)
            return Finding.Forbidden(
                path,
                $"{operation} is both allowed and denied, here and in {first.Path}; remove one of them"
            );
        return Finding.Duplicate(path, operation, $"is already listed in {first.Path}").AsWarning();
    }
}
