namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind that resources in other namespaces can use as their parent, if it grants them that. See
/// decision 0059.
/// </summary>
public interface IMultiTenantKind
{
    /// <summary>Returns <c>spec.tenants</c>. Before schema validation, the list and its items may be null.</summary>
    IReadOnlyList<Tenant>? TenantsOf(Resource cluster);

    /// <summary>
    /// Returns whether no tenant may manage a user, because it is a super user or GitOpsKafka connects as that user.
    /// </summary>
    /// <param name="userName">The name without the <c>User:</c> prefix.</param>
    bool IsReservedUser(Resource cluster, string userName);
}
