using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Tenancy;

/// <summary>The entry of <c>spec.tenants</c> that applies to a resource, with its cluster. Immutable.</summary>
internal sealed record TenantGrant(Resource Cluster, Tenant Tenant)
{
    /// <summary>Returns the grant for the namespace of the resource, or null if the cluster has none.</summary>
    public static TenantGrant? Find(Resource resource, Resource cluster)
    {
        var tenants = (ResourceKinds.Of(cluster) as IMultiTenantKind)?.TenantsOf(cluster);
        var tenant = tenants?.FirstOrDefault(entry => entry?.Namespaces?.Contains(resource.Metadata.Namespace) == true);
        return tenant is null ? null : new TenantGrant(cluster, tenant);
    }

    /// <summary>Returns whether a name starts with one of the prefixes. An empty prefix matches nothing.</summary>
    public static bool Covers(IEnumerable<string>? prefixes, string name) =>
        prefixes?.Any(prefix => prefix is { Length: > 0 } && name.StartsWith(prefix, StringComparison.Ordinal)) == true;

    /// <summary>Explains which names are allowed. It reveals only the tenant's own prefixes.</summary>
    /// <param name="field">The field of <see cref="Resources.Tenant"/> that has the prefixes.</param>
    public static string Requirement(IEnumerable<string>? prefixes, string field)
    {
        var allowed = (prefixes ?? []).OfType<string>().Select(prefix => Print.Value(prefix)).ToList();
        var remedy = $"the cluster's owner sets {field} in spec.tenants";
        return allowed.Count == 0
            ? $"is not allowed, because this namespace has no prefix for it; {remedy}"
            : $"must start with {string.Join(" or ", allowed)}; {remedy}";
    }

    /// <inheritdoc cref="IMultiTenantKind.IsReservedUser"/>
    public bool IsReservedUser(string userName) =>
        ((IMultiTenantKind)ResourceKinds.Of(Cluster)).IsReservedUser(Cluster, userName);
}
