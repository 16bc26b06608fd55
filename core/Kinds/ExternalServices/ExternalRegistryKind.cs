using System.Collections.Immutable;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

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
