using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Tenancy;

/// <summary>
/// TN-01 to TN-04: validates <c>spec.tenants</c>, and the resources that reference a cluster in another namespace. If
/// that cluster is unknown, as in a team's own repository, the planner and the worker apply the same checks later.
/// </summary>
internal static class TenantRules
{
    /// <summary>The message for a privileged user whose name a tenant could have used.</summary>
    public const string NameOfTenant =
        "has a prefix in userPrefixes of a tenant, which may hold a credential for this name; choose another name";

    /// <summary>Kafka's internal topics and the canary topic start with two underscores.</summary>
    private static readonly string[] ReservedTopicPrefixes = ["__", DrillSettings.TopicPrefix];

    private static readonly PrefixField Topics = new("topicPrefixes", tenant => tenant.TopicPrefixes);

    private static readonly PrefixField ReadableTopics = new("readableTopicPrefixes", tenant =>
        tenant.ReadableTopicPrefixes
    );

    /// <summary>The prefixes that a tenant has to itself.</summary>
    private static readonly PrefixField[] ExclusiveFields =
    [
        Topics,
        new("groupPrefixes", tenant => tenant.GroupPrefixes),
        new("transactionalIdPrefixes", tenant => tenant.TransactionalIdPrefixes),
        new("userPrefixes", tenant => tenant.UserPrefixes),
    ];

    public static IEnumerable<Rule> All { get; } =
    [
        ForTenantResources(
            "TN-01",
            "A cluster in another namespace grants this namespace",
            "Otherwise anyone who can create a resource in any namespace could use every cluster.",
            (resource, cluster, _) => TenantAccess.CheckNamespace(resource, cluster)
        ),
        ForTenantResources(
            "TN-02",
            "A tenant's topics, users, subjects and connectors have its prefixes",
            "Otherwise a tenant could take over the topics and users of others, or become a super user.",
            (resource, cluster, _) => TenantAccess.CheckName(resource, cluster)
        ),
        // For a commit, TN-06 adds up the partitions once, instead of once for each topic.
        ForTenantResources(
            "TN-03",
            "A tenant's ACLs, partitions and config provider references stay within its grant",
            "Otherwise a tenant could read the records of others, or exhaust the cluster.",
            (resource, cluster, input) =>
                TenantAccess.CheckLimits(
                    resource,
                    cluster,
                    input.IsFromGit ? NoRelatedResources.Instance : input.Related
                )
        ),
        Rule.State<Resource>(
                "TN-04",
                Severity.Deny,
                "Tenants have valid namespaces and prefixes that do not overlap",
                "Tenants whose prefixes overlap could manage and read each other's topics, groups and users.",
                (cluster, _) => CheckTenants(cluster)
            )
            .For(kind => kind is IMultiTenantKind),
    ];

    /// <summary>Returns the entries of <c>spec.tenants</c> with their paths.</summary>
    public static IEnumerable<(FieldPath Path, Tenant Tenant)> TenantsOf(Resource cluster) =>
        FieldPath.Spec.Field("tenants").Items(((IMultiTenantKind)ResourceKinds.Of(cluster)).TenantsOf(cluster));

    /// <summary>Returns whether the grant of any tenant covers a user name.</summary>
    public static bool HasUserPrefix(Resource cluster, string userName) =>
        TenantsOf(cluster).Any(entry => TenantGrant.Covers(entry.Tenant.UserPrefixes, userName));

    /// <summary>Checks a list of prefixes that the tenants of another type than <see cref="Tenant"/> have.</summary>
    /// <param name="prefixes">The value of the field in each entry of <c>spec.tenants</c>.</param>
    public static IEnumerable<Finding> CheckExclusivePrefixes(
        string field,
        IEnumerable<IReadOnlyList<string>?> prefixes
    )
    {
        var items = prefixes
            .SelectMany((list, index) => ItemsOf(FieldPath.Spec.Field("tenants").Index(index), field, list))
            .ToList();
        return CheckPrefixes(items, reservedPrefixes: []).Concat(CheckOverlaps(items));
    }

    private static Rule ForTenantResources(
        string id,
        string title,
        string why,
        Func<Resource, Resource, RuleInput, IEnumerable<Finding>> check
    ) =>
        Rule.State<Resource>(id, Severity.Deny, title, why, (resource, input) =>
                input.Related.FindForeignCluster(resource) is { } cluster ? check(resource, cluster, input) : []
            )
            .For(kind => kind is ITenantKind);

    private static IEnumerable<Finding> CheckTenants(Resource cluster)
    {
        var tenants = TenantsOf(cluster).ToList();
        return CheckNamespaces(cluster, tenants)
            .Concat(ExclusiveFields.Append(ReadableTopics).SelectMany(field => CheckPrefixes(field, tenants)))
            .Concat(ExclusiveFields.SelectMany(field => CheckOverlaps(ItemsOf(tenants, field.Name, field.Read))));
    }

    private static IEnumerable<Finding> CheckNamespaces(Resource cluster, List<(FieldPath Path, Tenant Tenant)> tenants)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (_, path, name) in ItemsOf(tenants, "namespaces", tenant => tenant.Namespaces))
        {
            if (!IsNamespaceName(name))
                yield return Finding.Invalid(
                    path,
                    Print.Value(name),
                    $"{NamePatterns.LabelHint}; patterns are not supported"
                );
            else if (name == cluster.Metadata.Namespace)
                yield return Finding.Forbidden(
                    path,
                    "is the namespace of the cluster, which no grant can limit; remove it"
                );
            else if (!seen.Add(name))
                yield return Finding.Duplicate(path, Print.Value(name), "a namespace can belong to only one tenant");
        }
    }

    private static bool IsNamespaceName(string name) =>
        name.Length is > 0 and <= NamePatterns.MaxLabelLength
        && name.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '-')
        && name[0] != '-'
        && name[^1] != '-';

    private static IEnumerable<Finding> CheckPrefixes(PrefixField field, List<(FieldPath Path, Tenant Tenant)> tenants)
    {
        var reservedPrefixes = field == Topics || field == ReadableTopics ? ReservedTopicPrefixes : [];
        return CheckPrefixes(ItemsOf(tenants, field.Name, field.Read), reservedPrefixes);
    }

    private static IEnumerable<Finding> CheckPrefixes(IEnumerable<ListItem> items, string[] reservedPrefixes)
    {
        foreach (var (_, path, prefix) in items)
        {
            if (prefix.Length == 0 || prefix.Contains('*'))
                yield return Finding.Invalid(
                    path,
                    Print.Value(prefix),
                    "must be the start of a name, such as \"orders.\", without wildcards"
                );
            else if (Array.Find(reservedPrefixes, other => Overlap(prefix, other)) is { } reserved)
                yield return Finding.Invalid(
                    path,
                    Print.Value(prefix),
                    $"covers internal topics, whose names start with {Print.Value(reserved)}"
                );
        }
    }

    /// <summary>In sorted order, the prefixes that extend another one directly follow it.</summary>
    private static IEnumerable<Finding> CheckOverlaps(IEnumerable<ListItem> prefixes)
    {
        ListItem? shortest = null;
        var items = prefixes.Where(item => item.Value.Length > 0);
        foreach (var item in items.OrderBy(item => item.Value, StringComparer.Ordinal))
        {
            if (shortest is null || !Overlap(shortest.Value, item.Value))
                shortest = item;
            else if (!shortest.TenantPath.Equals(item.TenantPath))
                yield return Finding.Invalid(
                    item.Path,
                    Print.Value(item.Value),
                    $"overlaps with the prefix {Print.Value(shortest.Value)} of another tenant; "
                        + "end each prefix with a separator, or put the namespaces in one tenant"
                );
        }
    }

    private static bool Overlap(string left, string right) =>
        left.StartsWith(right, StringComparison.Ordinal) || right.StartsWith(left, StringComparison.Ordinal);

    private static IEnumerable<ListItem> ItemsOf(
        List<(FieldPath Path, Tenant Tenant)> tenants,
        string field,
        Func<Tenant, IReadOnlyList<string>?> read
    ) => tenants.SelectMany(tenant => ItemsOf(tenant.Path, field, read(tenant.Tenant)));

    private static IEnumerable<ListItem> ItemsOf(FieldPath tenant, string field, IReadOnlyList<string>? values) =>
        tenant.Field(field).Items(values).Select(entry => new ListItem(tenant, entry.Path, entry.Item));

    private sealed record PrefixField(string Name, Func<Tenant, IReadOnlyList<string>?> Read);

    private sealed record ListItem(FieldPath TenantPath, FieldPath Path, string Value);
}
