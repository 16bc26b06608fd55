using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>Decides which names of a cluster the status of a resource may reveal. Immutable.</summary>
public sealed class ClientVisibility
{
    /// <summary>Null for the namespace of the cluster, which sees everything.</summary>
    private readonly Tenant? _tenant;

    private ClientVisibility(Tenant? tenant) => _tenant = tenant;

    /// <summary>Returns what a resource may see. A tenant whose grant is unknown sees nothing.</summary>
    public static ClientVisibility Of(Resource reader, ResourceKey cluster, ObservedState observed)
    {
        if (reader.Metadata.Namespace == cluster.Namespace)
            return new ClientVisibility(tenant: null);

        var owner = observed.ReadIfObserved(cluster);
        var grant = owner is null ? null : TenantGrant.Find(reader, owner);
        return new ClientVisibility(grant?.Tenant ?? new Tenant());
    }

    public bool ShowsTopic(string name) => _tenant is null || TenantGrant.Covers(_tenant.TopicPrefixes, name);

    internal bool ShowsGroup(string id) => _tenant is null || TenantGrant.Covers(_tenant.GroupPrefixes, id);

    internal bool ShowsUser(Resource user) =>
        _tenant?.Namespaces.Contains(user.Metadata.Namespace, StringComparer.Ordinal) != false;
}
