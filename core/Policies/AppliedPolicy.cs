using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Policies;

/// <summary>A policy that applies to a resource. Immutable.</summary>
/// <param name="Owner">The cluster or the registry that declares the policy.</param>
public sealed record AppliedPolicy(Policy Policy, Resource Owner)
{
    public TopicPolicy? Topics => (Policy as ClusterPolicy)?.Topics;

    public UserPolicy? Users => (Policy as ClusterPolicy)?.Users;

    /// <summary>The name, the message and the link of the policy.</summary>
    internal string Attribution
    {
        get
        {
            var message = Policy.Message is null
                ? ""
                : $": {(Policy.Link is null ? Policy.Message : Policy.Message.TrimEnd('.'))}";
            var link = Policy.Link is null ? "" : $"; see {Policy.Link}";
            return $"policy {Print.Value(Policy.Name ?? "")}{message}{link}";
        }
    }

    /// <summary>Returns the policies of a resource's parent and of that parent's own parents.</summary>
    /// <returns>Empty if the parent is unknown, or does not grant the namespace of the resource.</returns>
    public static IEnumerable<AppliedPolicy> For(Resource resource, IRelatedResources related) =>
        For(resource, related, PoliciesOf);

    /// <inheritdoc cref="For(Resource, IRelatedResources)"/>
    internal static IEnumerable<AppliedPolicy> For(
        Resource resource,
        IRelatedResources related,
        Func<Resource, IReadOnlyList<Policy>> policiesOf
    )
    {
        for (
            var owner = related.FindParent<Resource>(resource);
            owner is not null;
            owner = related.FindParent<Resource>(owner)
        )
        {
            var policies = policiesOf(owner);
            var tenant = policies.Count == 0 ? null : TenantGrant.Find(resource, owner)?.Tenant;
            foreach (var policy in policies)
            {
                if (policy is not null && Covers(policy, tenant))
                    yield return new AppliedPolicy(policy, owner);
            }
        }
    }

    /// <summary>Returns the policies that a resource declares. Before schema validation, an item may be null.</summary>
    public static IReadOnlyList<Policy> PoliciesOf(Resource owner) =>
        (ResourceKinds.Of(owner) as IPolicyOwnerKind)?.PoliciesOf(owner) ?? [];

    /// <param name="tenant">Null for the namespace of the owner.</param>
    public static bool Covers(Policy policy, Tenant? tenant) =>
        policy.Scope == PolicyScope.All
        || (tenant is not null && policy.Tenants?.Intersect(tenant.Namespaces ?? []).Any() != false);

    /// <summary>Returns a hash that changes whenever a dependent of the owner may get another result.</summary>
    internal static string FingerprintOf(Resource owner)
    {
        var inputs = ((IPolicyOwnerKind)ResourceKinds.Of(owner)).PolicyInputsOf(owner);
        return TextHash.Of(JsonSerializer.Serialize(inputs, ResourceJson.Options));
    }

    /// <summary>Adds the name, the message and the link of the policy to a text.</summary>
    internal string Explain(string detail) => $"{detail} ({Attribution})";

    /// <summary>Gives a finding the text and the severity of the policy.</summary>
    internal Finding Attribute(Finding finding, bool isWaived = false) =>
        finding with
        {
            Detail = Explain(finding.Detail),
            Severity = isWaived || Policy.Action == PolicyAction.Warn ? Severity.Warn : finding.Severity,
        };
}
