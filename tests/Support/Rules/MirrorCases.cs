using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for the rules of KafkaMirror.</summary>
internal static class MirrorCases
{
    private const string Immutable = "Forbidden: is immutable; create a KafkaMirror with a new name";

    /// <summary>A mirror from the KafkaCluster <c>dev</c> to the cluster of the KafkaConnect <c>etl</c>.</summary>
    public static KafkaMirror Legacy { get; } =
        new()
        {
            Kind = KafkaMirror.KindName,
            Metadata = new ResourceMetadata { Name = "legacy", Namespace = "streaming" },
            Spec = new KafkaMirrorSpec
            {
                ConnectRef = new ObjectRef { Name = "etl" },
                SourceRef = new LocalClusterRef { Name = "dev" },
                Topics = new NameSelection { Include = ["orders.*"] },
            },
        };

    private static readonly KafkaConnect Mounting = Etl with
    {
        Spec = Etl.Spec with { Secrets = [new ObjectRef { Name = "legacy-mirror" }] },
    };

    private static readonly KafkaMirror WithReader = Change(spec =>
        spec with
        {
            SourceUserRef = new ObjectRef { Name = "reader" },
        }
    );

    private static readonly LocalClusterRef External = new() { Kind = ExternalKafkaCluster.KindName, Name = "dev" };

    private static readonly KafkaConnector Colliding = OrdersIn with
    {
        Spec = OrdersIn.Spec with { ConnectorName = "legacy.mirror-source" },
    };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "MR-01",
            Create(Including()),
            "spec.topics.include: Required value: list the topics to copy, or \"*\" for all topics",
            Create(Including("*"))
        ),
        Denies(
            "MR-01",
            Create(Including("orders|refunds")),
            "spec.topics.include[0]: Invalid value: \"orders|refunds\": must be a topic name in which * matches any "
                + "text, not a regular expression or a list",
            Create(Including("orders", "refunds"))
        ),
        Denies(
            "MR-02",
            Update(Legacy, Change(spec => spec with { SourceRef = External })),
            $"spec.sourceRef: {Immutable}",
            Update(Legacy, Change(spec => spec with { SourceRef = spec.SourceRef with { Kind = "KafkaCluster" } }))
        ),
        Denies(
            "MR-02",
            Update(Legacy, Change(spec => spec with { SourceAlias = "old" })),
            $"spec.sourceAlias: {Immutable}",
            Update(Legacy, Change(spec => spec with { SourceAlias = "dev" }))
        ),
        Denies(
            "MR-02",
            Update(Legacy, Change(spec => spec with { Naming = MirrorNaming.Prefixed })),
            $"spec.naming: {Immutable}",
            Update(Legacy, Including("*"))
        ),
        Warns(
            "MR-03",
            Create(Legacy, Etl),
            "spec.connectRef: KafkaConnect \"etl\" does not mount the generated Secret; "
                + "add {name: legacy-mirror} to its spec.secrets",
            Create(Legacy, Mounting)
        ),
        Denies(
            "MR-04",
            Create(Setting("sync.topic.acls.enabled", "true")),
            "spec.config[sync.topic.acls.enabled]: Forbidden: a KafkaMirror does not support this key; remove it, or "
                + "run MirrorMaker with KafkaConnectors",
            Create(Setting("offset.lag.max", "10"))
        ),
        Denies(
            "MR-04",
            Create(Setting("consumer.client.rack", "${secrets:shop:zone}")),
            "spec.config[consumer.client.rack]: Forbidden: must be a plain value, not a reference",
            Create(Setting("consumer.client.rack", "zone-a"))
        ),
        Denies(
            "MR-05",
            Create(Legacy, Mounting.InCluster("dev")),
            "spec.sourceRef: Forbidden: is also the cluster of the KafkaConnect; use a KafkaConnect on the target cluster",
            Create(Legacy, Mounting)
        ),
        Denies(
            "MR-05",
            Create(Legacy, Mounting.WithBootstrapServers("kafka.example.com:9092")),
            "spec.connectRef: Forbidden: KafkaConnect \"etl\" has no clusterRef; use a KafkaConnect that has one",
            Create(Legacy, Mounting)
        ),
        Denies(
            "MR-06",
            Create(WithReader, ReaderOf("prod")),
            "spec.sourceUserRef: Forbidden: is a user of KafkaCluster/streaming/prod; reference a user of the source",
            Create(WithReader, ReaderOf("dev"))
        ),
        Denies(
            "MR-06",
            Create(WithReader with { Spec = WithReader.Spec with { SourceRef = External } }),
            "spec.sourceUserRef: Forbidden: applies only to a source of the kind KafkaCluster; remove it",
            Create(WithReader)
        ),
        Denies(
            "MR-07",
            Create(Legacy, Colliding),
            "metadata.name: Duplicate value: \"legacy.mirror-source\": used by KafkaConnector orders-in; "
                + "choose another name",
            Create(Legacy, OrdersIn)
        ),
        Denies(
            "MR-07",
            Create(Colliding, Legacy),
            "spec.connectorName: Duplicate value: \"legacy.mirror-source\": used by KafkaMirror legacy; "
                + "choose another name",
            Create(OrdersIn, Legacy)
        ),
        Denies(
            "MR-08",
            Create(
                Change(spec => spec with { SourceRef = External }),
                SourceWith(
                    new()
                    {
                        Type = KafkaAuthenticationType.AwsMskIam,
                        Aws = new() { Region = "eu-west-1" },
                    }
                )
            ),
            "spec.sourceRef: Forbidden: uses aws-msk-iam, which MirrorMaker does not support; declare the cluster "
                + "again with SCRAM, PLAIN, mTLS or OAuth without an audience, and reference that resource",
            Create(
                Change(spec => spec with { SourceRef = External }),
                SourceWith(
                    new()
                    {
                        Type = KafkaAuthenticationType.ScramSha512,
                        SecretRef = new() { Name = "login" },
                    }
                )
            )
        ),
    ];

    public static KafkaMirror Change(Func<KafkaMirrorSpec, KafkaMirrorSpec> change) =>
        Legacy with
        {
            Spec = change(Legacy.Spec),
        };

    private static KafkaMirror Including(params string[] patterns) =>
        Change(spec => spec with { Topics = new NameSelection { Include = patterns } });

    private static KafkaMirror Setting(string key, string value) =>
        Change(spec => spec with { Config = Config((key, value)) });

    private static ExternalKafkaCluster SourceWith(KafkaAuthenticationSpec authentication) =>
        new()
        {
            Kind = ExternalKafkaCluster.KindName,
            Metadata = new ResourceMetadata { Name = "dev", Namespace = "streaming" },
            Spec = new ExternalKafkaClusterSpec
            {
                Mode = ManagementMode.Observe,
                Connection = new KafkaConnectionSpec
                {
                    BootstrapServers = "kafka.example.com:9098",
                    Tls = new ConnectionTlsSpec(),
                    Authentication = authentication,
                },
            },
        };

    private static KafkaUser ReaderOf(string cluster) =>
        new()
        {
            Kind = KafkaUser.KindName,
            Metadata = new ResourceMetadata { Name = "reader", Namespace = "streaming" },
            Spec = new KafkaUserSpec { ClusterRef = new ClusterRef { Name = cluster } },
        };
}
