using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Users.Rules;

/// <summary>TN-07, and the checks of TN-02 and TN-03 for users: the names and the ACLs that a tenant can have.</summary>
internal static class TenantUserRules
{
    /// <summary>The principal of the clients of a listener without authentication.</summary>
    private const string Anonymous = "ANONYMOUS";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaUser>(
            "TN-07",
            Severity.Deny,
            "A user with a tenant's prefix has no permission outside that tenant's grant",
            "The tenant may have used the name before, and its credential would get the ACLs of a user in the "
                + "cluster's namespace.",
            CheckOutsidePrefixes
        ),
    ];

    public static IEnumerable<Finding> CheckName(KafkaUser user, TenantGrant grant)
    {
        var prefixes = grant.Tenant.UserPrefixes;
        foreach (var name in NamesOf(user))
        {
            var path = UserNameRules.NamePath(user);
            // The prefix comes first, so that a tenant cannot probe for the names of super users.
            if (!TenantGrant.Covers(prefixes, name))
                yield return Finding.Invalid(
                    path,
                    Print.Value(name),
                    TenantGrant.Requirement(prefixes, "userPrefixes")
                );
            else if (name is AclBinding.Wildcard or Anonymous || grant.IsReservedUser(name))
                yield return Finding.Invalid(
                    path,
                    Print.Value(name),
                    "is reserved in this cluster; choose another name"
                );
            else if (ClaimsSuperUser(RotationNames.Rename(user, name), grant))
                yield return Finding.Invalid(
                    path,
                    Print.Value(name),
                    "would rotate to a name that is reserved in this cluster; "
                        + "choose another name, or remove spec.authentication.rotation"
                );
        }
    }

    /// <summary>Returns the users that share a name in Kafka, including the names for graceful rotation.</summary>
    public static IEnumerable<KafkaUser> FindWithSameName(KafkaUser user, IRelatedResources related) =>
        from name in NamesOf(user)
        from other in related.FindByIndex(
            RotationRules.ByStem,
            ResourceIndex.NamespaceOf(user),
            RotationNames.StemOf(name)
        )
        where
            user.HasSameParentAs(other)
            && (
                other.UserName == name
                || RotationNames.IsClaimedBy(other, name)
                || RotationNames.IsClaimedBy(RotationNames.Rename(user, name), other.UserName)
            )
        select other;

    /// <summary>
    /// Checks the ACLs. A deny ACL normally restricts only the tenant's own user. If a cluster allows everyone on a
    /// resource without ACLs, the first ACL of any kind there shuts out all other clients. An external cluster may do
    /// so without reporting it.
    /// </summary>
    public static IEnumerable<Finding> CheckAcls(KafkaUser user, TenantGrant grant)
    {
        var mayAllowEveryone =
            grant.Cluster is not KafkaCluster cluster || TenantIsolationRules.AllowsEveryone(cluster);
        return AclEntry
            .Of(user)
            .Where(entry => mayAllowEveryone || entry.Acl.Permission == AclPermission.Allow)
            .SelectMany(entry => CheckAcl(entry, grant.Tenant, mayAllowEveryone));
    }

    /// <summary>
    /// Returns the names that the worker may write to. A deletion removes the user that the status names, and the
    /// webhook does not validate a status.
    /// </summary>
    private static string[] NamesOf(KafkaUser user) =>
        user.Status?.UserName is { } created && created != user.UserName ? [user.UserName, created] : [user.UserName];

    /// <summary>A name for graceful rotation only adds a suffix, so it has the tenant's prefix.</summary>
    private static bool ClaimsSuperUser(KafkaUser user, TenantGrant grant) =>
        grant.Cluster is KafkaCluster { Spec.Authorization.SuperUsers: { } superUsers }
        && superUsers.Any(name => RotationNames.IsClaimedBy(user, name));

    private static IEnumerable<Finding> CheckOutsidePrefixes(KafkaUser user, RuleInput input)
    {
        if (TenantAccess.IsTenantResource(user) || input.Related.FindParent<Resource>(user) is not { } cluster)
            return [];
        return from grant in TenantRules.TenantsOf(cluster)
            where TenantGrant.Covers(grant.Tenant.UserPrefixes, user.UserName)
            from entry in AclEntry.Of(user)
            where entry.Acl.Permission == AclPermission.Allow
            from excess in CheckAcl(entry, grant.Tenant with { MaxPartitions = null }, mayAllowEveryone: false)
            select Finding
                .Forbidden(
                    excess.Path,
                    $"is outside the grant of a tenant, and user {Print.Value(user.UserName)} {TenantRules.NameOfTenant}"
                )
                .WithHiddenValue($"{entry.Subject} {excess.Detail}");
    }

    private static IEnumerable<Finding> CheckAcl(AclEntry entry, Tenant tenant, bool mayAllowEveryone) =>
        entry.Resource.Type switch
        {
            AclResourceType.Topic => CheckTopicAcl(entry, tenant),
            AclResourceType.Group => CheckPrefix(entry, tenant.GroupPrefixes, "groupPrefixes"),
            AclResourceType.TransactionalId => CheckPrefix(
                entry,
                tenant.TransactionalIdPrefixes,
                "transactionalIdPrefixes"
            ),
            AclResourceType.Cluster => Forbid(
                entry,
                operation => mayAllowEveryone || operation != AclOperation.IdempotentWrite,
                "on the cluster"
            ),
            _ => Forbid(entry, _ => true, $"on the resource type {Print.EnumValue(entry.Resource.Type)}"),
        };

    private static IEnumerable<Finding> CheckTopicAcl(AclEntry entry, Tenant tenant)
    {
        string[] usablePrefixes = [.. tenant.TopicPrefixes ?? [], .. tenant.ReadableTopicPrefixes ?? []];
        if (entry.Acl.Permission != AclPermission.Allow || !IsCovered(entry, usablePrefixes))
            return CheckPrefix(entry, usablePrefixes, "topicPrefixes");
        if (IsCovered(entry, tenant.TopicPrefixes))
        {
            // Create lets a client create topics, and Alter lets it add partitions.
            return Forbid(
                entry,
                operation =>
                    tenant.MaxPartitions is not null
                    && operation is AclOperation.All or AclOperation.Create or AclOperation.Alter,
                "on topics while the cluster limits its partitions"
            );
        }

        return Forbid(
            entry,
            operation => operation is not (AclOperation.Read or AclOperation.Describe or AclOperation.DescribeConfigs),
            "on topics that it may only read"
        );
    }

    /// <summary>A literal name and a prefix are both covered if they start with a prefix of the tenant.</summary>
    private static bool IsCovered(AclEntry entry, IReadOnlyList<string>? prefixes) =>
        entry.Resource.Name is { } name && name != AclBinding.Wildcard && TenantGrant.Covers(prefixes, name);

    private static IEnumerable<Finding> CheckPrefix(AclEntry entry, IReadOnlyList<string>? prefixes, string field)
    {
        if (!IsCovered(entry, prefixes))
            yield return Finding.Invalid(
                entry.ResourcePath.Field("name"),
                Print.Value(entry.Resource.Name ?? ""),
                TenantGrant.Requirement(prefixes, field)
            );
    }

    /// <summary>The resource is part of each violation, so that an existing one does not excuse another resource.</summary>
    private static IEnumerable<Finding> Forbid(AclEntry entry, Func<AclOperation, bool> isForbidden, string where) =>
        entry
            .Operations.Where(item => isForbidden(item.Operation))
            .Select(item =>
                Finding
                    .Forbidden(
                        item.Path,
                        $"a tenant cannot {Print.EnumValue(entry.Acl.Permission)} {item.Operation} {where}; remove this operation"
                    )
                    .WithHiddenValue(entry.Subject)
            );
}
