using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Support.Rendering;

/// <summary>Provides typical KafkaConnects and access to the objects that are rendered from them.</summary>
internal static class Connects
{
    public const string Uid = "uid-1";

    /// <summary>Two workers that connect to the cluster <c>orders</c> without authentication.</summary>
    public static KafkaConnect Shop { get; } =
        new()
        {
            Kind = KafkaConnect.KindName,
            Metadata = new ResourceMetadata { Name = "shop", Namespace = "streaming" },
            Spec = new KafkaConnectSpec
            {
                ClusterRef = new ObjectRef { Name = "orders" },
                Replicas = 2,
            },
        };

    /// <summary>Workers that use every optional feature and authenticate as a KafkaUser with a password.</summary>
    public static KafkaConnect Full { get; } =
        Shop with
        {
            Spec = Shop.Spec with
            {
                UserRef = new ObjectRef { Name = "connect" },
                Plugins =
                [
                    new FetchedPlugin
                    {
                        Name = "jdbc",
                        Artifacts =
                        [
                            new PluginArtifact { Type = ArtifactType.Zip, Url = "https://repo.example.com/jdbc.zip" },
                        ],
                    },
                ],
                Secrets = [new ObjectRef { Name = "shop-database" }],
                Config = new Dictionary<string, ConfigValue>
                {
                    ["key.converter"] = new("org.apache.kafka.connect.storage.StringConverter"),
                    ["config.providers"] = new("env"),
                },
                Jvm = new JvmOptions { Heap = Quantity.Parse("1Gi") },
                Metrics = new Metrics { JmxExporter = true },
            },
        };

    /// <summary>
    /// Workers that authenticate with a password to a Kafka cluster that GitOpsKafka does not manage.
    /// </summary>
    public static KafkaConnect ExternalKafka { get; } =
        Shop with
        {
            Spec = new KafkaConnectSpec
            {
                BootstrapServers = "kafka.example.com:9093",
                TrustedCertificates = Secret("kafka", "ca"),
                Authentication = new ClientAuthentication
                {
                    Type = ClientAuthenticationType.ScramSha512,
                    Username = "shop",
                    Password = Secret("kafka", "pass"),
                },
            },
        };

    public static ConnectDependencies WithCluster { get; } = new(Clusters.Orders(), null, null);

    public static ConnectDependencies WithUser { get; } =
        new(
            Clusters.Orders() with
            {
                Spec = Clusters.Orders().Spec with
                {
                    Listeners =
                    [
                        new Listener
                        {
                            Name = "login",
                            Port = 9093,
                            Authentication = new ListenerAuthentication
                            {
                                Type = ListenerAuthenticationType.ScramSha512,
                            },
                        },
                    ],
                },
            },
            new KafkaUser
            {
                Metadata = new ResourceMetadata { Name = "connect", Namespace = "streaming" },
                Spec = new KafkaUserSpec
                {
                    Authentication = new UserAuthentication { Type = ListenerAuthenticationType.ScramSha512 },
                },
                Status = new KafkaUserStatus { Secret = "connect" },
            },
            "http://schemas.streaming.svc:8081"
        );

    public static ConnectDependencies NoDependencies { get; } = new(null, null, null);

    public static Dictionary<string, string> Files(KafkaConnect connect, ConnectDependencies dependencies) =>
        ConnectFiles.Render(new ConnectIdentity(connect, Uid, dependencies));

    public static JsonNode StatefulSet(KafkaConnect connect, ConnectDependencies dependencies) =>
        ConnectRenderer
            .Render(connect, Uid, dependencies)
            .Single(rendered => rendered.Key.Type == ResourceType.StatefulSets)
            .ToNode();

    private static SecretValue Secret(string name, string key) =>
        new()
        {
            SecretKeyRef = new SecretKeyRef { Name = name, Key = key },
        };
}
