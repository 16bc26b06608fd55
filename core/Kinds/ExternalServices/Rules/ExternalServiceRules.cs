using GitOpsKafka.Core.Kinds.ExternalClusters.Rules;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.ExternalServices.Rules;

/// <summary>ES-01 to ES-03: validates an external service, and the Schemas and connectors on it.</summary>
internal static class ExternalServiceRules
{
    public static Rule Prefixes<TService>()
        where TService : ExternalService =>
        Rule.State<TService>(
            "ES-01",
            Severity.Deny,
            "Prefixes are plain, non-empty text, and those of tenants do not overlap",
            "A prefix is not a pattern, and tenants whose prefixes overlap could manage each other's objects.",
            (service, _) =>
                ExternalClusterRules
                    .CheckPrefixes("prefixes", service.Common.Ownership?.Prefixes)
                    .Concat(TenantRules.CheckExclusivePrefixes("prefixes", service.Tenants?.Select(PrefixesOf) ?? []))
        );

    /// <summary>Creates the rules for Schema or for KafkaConnector.</summary>
    public static IEnumerable<Rule> ForDependents<T>()
        where T : Resource =>
        [
            Rule.State<T>(
                "ES-02",
                Severity.Warn,
                "The name is within the ownership of the external registry or Connect cluster",
                "The planner blocks every change of another subject or connector.",
                (resource, input) =>
                    ServerPolicy.Of(input.Related.FindParent<ExternalService>(resource)).CheckOwnership(resource)
                        is { } block
                        ? [Finding.Remark(ReferencePathOf(resource), block.Explanation)]
                        : []
            ),
            Rule.State<T>(
                "ES-03",
                Severity.Deny,
                "Only an external registry or Connect cluster can be in another namespace",
                "SchemaRegistry and KafkaConnect have no tenants, so the resource would never be applied.",
                (resource, _) => CheckNamespace(resource)
            ),
        ];

    private static IReadOnlyList<string>? PrefixesOf(ServiceTenant? tenant) => tenant?.Prefixes;

    private static IEnumerable<Finding> CheckNamespace(Resource resource)
    {
        if (
            TenantAccess.IsTenantResource(resource)
            && resource.TryParentKey() is { } parent
            && ResourceKinds.Find(parent.Kind) is not IMultiTenantKind
        )
        {
            yield return Finding.Forbidden(
                ReferencePathOf(resource).Field("namespace"),
                $"a {parent.Kind} must be in the same namespace; remove this field, or set the kind "
                    + ResourceKinds.Of(resource).Parent!.Kinds[^1]
            );
        }
    }

    private static FieldPath ReferencePathOf(Resource resource) =>
        FieldPath.Spec.Field(ResourceKinds.Of(resource).Parent!.Field);
}
