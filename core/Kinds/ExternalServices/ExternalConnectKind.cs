namespace GitOpsKafka.Core.Kinds.ExternalServices;

/// <summary>The definition of <see cref="ExternalKafkaConnect"/>.</summary>
public sealed class ExternalConnectKind : ExternalServiceKind<ExternalKafkaConnect>
{
    private ExternalConnectKind()
        : base("externalkafkaconnects") { }

    public static ExternalConnectKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkec"];
}
