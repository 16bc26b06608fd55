using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.ExternalServices.Rules;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.ExternalServices;

/// <summary>The definition of <see cref="ExternalKafkaConnect"/>.</summary>
public sealed class ExternalConnectKind : ExternalServiceKind<ExternalKafkaConnect>
{
    private ExternalConnectKind()
        : base("externalkafkaconnects") { }

    public static ExternalConnectKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkec"];

    internal override IEnumerable<Rule> Rules =>
        [.. base.Rules, .. ExternalServiceRules.ForDependents<KafkaConnector>()];
}
