using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>The definition of <see cref="ExternalSchemaRegistry"/>.</summary>
public sealed class ExternalRegistryKind : ExternalServiceKind<ExternalSchemaRegistry>, IPolicyOwnerKind
{
    private ExternalRegistryKind()
        : base("externalschemaregistries") { }

    public static ExternalRegistryKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkesr"];

    public IReadOnlyList<Policy>? PoliciesOf(Resource owner) => ((ExternalSchemaRegistry)owner).Spec.Policies;

    public object PolicyInputsOf(Resource owner)
    {
        var spec = ((ExternalSchemaRegistry)owner).Spec;
        return new { spec.Policies, spec.Tenants };
    }

    internal override bool AcceptsLossWith(GrantedApproval granted, KubeObject live) =>
        IdLossAcceptances.IsNew(granted, live);
}
