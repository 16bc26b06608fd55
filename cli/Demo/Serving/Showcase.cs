using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>The resources, files and people that appear in <c>demo --serve</c>.</summary>
internal static class Showcase
{
    public const string Ada = "Ada Lovelace";
    public const string Grace = "Grace Hopper";
    public const string Alan = "Alan Turing";

    public const string OrdersFile = "clusters/orders.yaml";
    public const string ClickstreamFile = "clusters/clickstream.yaml";
    public const string InvoicesFile = "topics/invoices.yaml";
    public const string RefundsFile = "topics/refunds.yaml";

    private const string Streaming = "streaming";

    public static ResourceKey Orders { get; } = ResourceKey.Of(KafkaCluster.KindName, Streaming, "orders");

    public static ResourceKey Clickstream { get; } = ResourceKey.Of(KafkaCluster.KindName, "analytics", "clickstream");

    public static ResourceKey Backup { get; } = ResourceKey.Of(KafkaBackup.KindName, Streaming, "orders");

    public static ResourceKey Restore { get; } = ResourceKey.Of(KafkaRestore.KindName, Streaming, "payments-for-audit");

    public static ResourceKey Connect { get; } = ResourceKey.Of(KafkaConnect.KindName, Streaming, "shop");

    public static ResourceKey FailingConnector { get; } =
        ResourceKey.Of(KafkaConnector.KindName, Streaming, "supplier-stock");

    /// <summary>The resources that become ready last, because they depend on pods.</summary>
    public static IReadOnlyList<ResourceKey> Services { get; } =
    [
        FailingConnector,
        ResourceKey.Of(KafkaConnector.KindName, Streaming, "customers"),
        ResourceKey.Of(Schema.KindName, Streaming, "orders.v1-value"),
        ResourceKey.Of(Schema.KindName, Streaming, "payments.v1-value"),
        Restore,
    ];

    public static ResourceKey Topic(string name) => ResourceKey.Of(KafkaTopic.KindName, Streaming, name);

    /// <summary>Returns the embedded text of a file in the repository, such as <c>topics/orders.yaml</c>.</summary>
    public static string Manifest(string path)
    {
        using var stream = typeof(Showcase).Assembly.GetManifestResourceStream($"Demo.{path.Replace('/', '.')}");
        using var reader = new StreamReader(stream ?? throw new ArgumentException($"no manifest {path}", nameof(path)));
        return reader.ReadToEnd();
    }
}
