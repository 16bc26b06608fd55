using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.ExternalServices.Rules;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

/// <summary>The definition of <see cref="ExternalSchemaRegistry"/>.</summary>
public sealed class ExternalRegistryKind : ExternalServiceKind<ExternalSchemaRegistry>
{
    private ExternalRegistryKind()
        : base("externalschemaregistries") { }

    public static ExternalRegistryKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkesr"];

    internal override IEnumerable<Rule> Rules => [.. base.Rules, .. ExternalServiceRules.ForDependents<Schema>()];
}
