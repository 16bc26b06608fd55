using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>Checks the Schemas and connectors of a tenant against the grant of their external service. Pure.</summary>
internal static class ServiceTenants
{
    /// <param name="nameField">The field of the spec that overrides <c>metadata.name</c>.</param>
    public static IEnumerable<Finding> CheckName(Resource resource, string nameField, TenantGrant grant)
    {
        var name = Declarations.NameOf(resource)!;
        var prefixes = FindTenant(resource, grant)?.Prefixes;
        if (!TenantGrant.Covers(prefixes, name))
        {
            yield return Finding.Invalid(
                name == resource.Metadata.Name ? FieldPath.Name : FieldPath.Spec.Field(nameField),
                Print.Value(name),
                TenantGrant.Requirement(prefixes, "prefixes")
            );
        }
    }

    public static ServiceTenant? FindTenant(Resource resource, TenantGrant grant) =>
        ((ExternalService)grant.Cluster).Tenants?.FirstOrDefault(tenant =>
            tenant?.Namespaces?.Contains(resource.Metadata.Namespace) == true
        );
}
