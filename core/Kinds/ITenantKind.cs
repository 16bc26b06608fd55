using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind whose parent can be an <see cref="IMultiTenantKind"/> in another namespace. See decision
/// 0059.
/// </summary>
internal interface ITenantKind
{
    /// <summary>Returns why the grant does not cover the name that the resource has in Kafka. May be empty.</summary>
    IEnumerable<Finding> CheckName(Resource resource, TenantGrant grant);

    /// <summary>Returns the other limits of the grant that the resource exceeds. May be empty.</summary>
    IEnumerable<Finding> CheckLimits(Resource resource, TenantGrant grant, IRelatedResources related);

    /// <summary>
    /// Returns the resources in all namespaces that have the same parent and the same name in Kafka. The result may
    /// include the resource itself.
    /// </summary>
    IEnumerable<Resource> FindWithSameName(Resource resource, IRelatedResources related);

    /// <summary>Returns whether a live resource has given clients access, which does not end with its grant.</summary>
    bool HasGivenAccess(Resource resource) => false;
}
