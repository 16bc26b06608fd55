namespace GitOpsKafka.Core.Tenancy;

/// <summary>
/// Rates a change of <c>spec.tenants</c>. A resource that loses its grant is blocked, and its certificate is no longer
/// renewed. Pure.
/// </summary>
internal static class TenantRisks
{
    public static IEnumerable<Hazard> Between(IReadOnlyList<Tenant>? previous, IReadOnlyList<Tenant>? tenants)
    {
        var byNamespace = (tenants ?? [])
            .SelectMany(tenant => tenant.Namespaces, (tenant, name) => (Name: name, Tenant: tenant))
            .ToLookup(entry => entry.Name, entry => entry.Tenant, StringComparer.Ordinal);
        foreach (var old in previous ?? [])
        {
            foreach (var name in old.Namespaces)
            {
                var tenant = byNamespace[name].FirstOrDefault();
                if (tenant is null)
                    yield return new Hazard(RiskClass.AccessLoss, $"the removal of the grant of namespace {name}");
                else if (LosesPrefix(old, tenant))
                    yield return new Hazard(RiskClass.AccessLoss, $"a narrower grant for namespace {name}");
                if (tenant?.MaxPartitions < (old.MaxPartitions ?? int.MaxValue))
                    yield return new Hazard(RiskClass.Availability, $"a lower maxPartitions for namespace {name}");
            }
        }
    }

    private static bool LosesPrefix(Tenant old, Tenant tenant) =>
        IsNarrower(old.TopicPrefixes, tenant.TopicPrefixes)
        || IsNarrower(old.ReadableTopicPrefixes, [.. tenant.ReadableTopicPrefixes, .. tenant.TopicPrefixes])
        || IsNarrower(old.GroupPrefixes, tenant.GroupPrefixes)
        || IsNarrower(old.TransactionalIdPrefixes, tenant.TransactionalIdPrefixes)
        || IsNarrower(old.UserPrefixes, tenant.UserPrefixes);

    private static bool IsNarrower(IReadOnlyList<string> before, IReadOnlyList<string> after) =>
        before.Any(prefix => !TenantGrant.Covers(after, prefix));
}
