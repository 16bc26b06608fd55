using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ConnectCases
{
    private static readonly KafkaConnect Crm = Etl.Named("crm");

    private static readonly KafkaConnect External = Etl.WithBootstrapServers("kafka.example.com:9092");

    private static readonly CertificateAndKey Certificate = new() { SecretName = "etl-tls" };

    private static readonly SecretValue Secret = new()
    {
        SecretKeyRef = new SecretKeyRef { Name = "abroad", Key = "value" },
    };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CN-01",
            Create(Crm.WithGroupId("connect"), Etl.WithGroupId("connect")),
            "spec.groupId: Duplicate value: \"connect\": used by KafkaConnect streaming/etl",
            Create(Crm.WithGroupId("connect"), Etl.WithGroupId("connect").InCluster("dev"))
        ),
        Denies(
            "CN-01",
            Create(Crm, Etl.WithGroupId("crm")),
            "metadata.name: Duplicate value: \"crm\": used by KafkaConnect streaming/etl",
            Create(Crm, Etl)
        ),
        Denies(
            "CN-01",
            Create(
                Crm.WithBootstrapServers("a.example.com:9092, b.example.com:9092"),
                Etl.WithGroupId("crm").WithBootstrapServers("b.example.com:9092")
            ),
            "metadata.name: Duplicate value: \"crm\": used by KafkaConnect streaming/etl",
            Create(
                Crm.WithBootstrapServers("a.example.com:9092"),
                Etl.WithGroupId("crm").WithBootstrapServers("b.example.com:9092")
            )
        ),
        Denies(
            "CN-02",
            Create(Etl with { Spec = Etl.Spec with { OffsetStorageTopic = "etl-configs" } }),
            "spec.offsetStorageTopic: Duplicate value: \"etl-configs\"",
            Create(
                Etl with
                {
                    Spec = Etl.Spec with { OffsetStorageTopic = "etl-configs", ConfigStorageTopic = "configs" },
                }
            )
        ),
        Denies(
            "CN-02",
            Create(Crm with { Spec = Crm.Spec with { ConfigStorageTopic = "etl-configs" } }, Etl),
            "spec.configStorageTopic: Duplicate value: \"etl-configs\": used by KafkaConnect streaming/etl",
            Create(Crm.WithGroupId("etl"), Etl)
        ),
        Denies(
            "CN-02",
            Create(Crm, Etl with { Spec = Etl.Spec with { ConfigStorageTopic = "crm-configs" } }),
            "spec.configStorageTopic: Duplicate value: \"crm-configs\": used by KafkaConnect streaming/etl",
            Create(Crm, Etl)
        ),
        Denies(
            "CN-03",
            Create(Etl.InCluster("dev").Set(("config.storage.replication.factor", "3")), Dev),
            "spec.config[config.storage.replication.factor]: Invalid value: 3: cluster \"dev\" has 1 broker",
            Create(Etl.InCluster("dev").Set(("config.storage.replication.factor", "1")), Dev)
        ),
        Denies(
            "CN-03",
            Create(Etl.Set(("offset.storage.replication.factor", "0"))),
            "spec.config[offset.storage.replication.factor]: Invalid value: 0: "
                + "must be at least 1, or -1 for the broker default",
            Create(Etl.Set(("offset.storage.replication.factor", "-1")))
        ),
        Denies(
            "CN-03",
            Create(Etl.Set(("status.storage.replication.factor", "all"))),
            "spec.config[status.storage.replication.factor]: Invalid value: \"all\": must be an integer",
            Create(Etl)
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("group.id", "connect"))),
            "spec.config[group.id]: Forbidden: managed by GitOpsKafka; use spec.groupId",
            Create(Etl.Set(("session.timeout.ms", "30000")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("bootstrap.servers", "kafka:9092"))),
            "spec.config[bootstrap.servers]: Forbidden: managed by GitOpsKafka; use spec.bootstrapServers",
            Create(Etl.WithBootstrapServers("kafka:9092"))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("config.storage.topic", "configs"))),
            "spec.config[config.storage.topic]: Forbidden: managed by GitOpsKafka; use spec.configStorageTopic",
            Create(Etl.Set(("config.storage.replication.factor", "3")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("offset.storage.topic", "offsets"))),
            "spec.config[offset.storage.topic]: Forbidden: managed by GitOpsKafka; use spec.offsetStorageTopic",
            Create(Etl.Set(("offset.storage.partitions", "50")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("status.storage.topic", "states"))),
            "spec.config[status.storage.topic]: Forbidden: managed by GitOpsKafka; use spec.statusStorageTopic",
            Create(Etl.Set(("status.storage.partitions", "10")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("admin.bootstrap.servers", "kafka:9092"))),
            "spec.config[admin.bootstrap.servers]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Etl.Set(("admin.request.timeout.ms", "60000")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("consumer.sasl.mechanism", "PLAIN"))),
            "spec.config[consumer.sasl.mechanism]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Etl.Set(("consumer.max.poll.records", "100")))
        ),
        Denies(
            "CN-04",
            Create(Etl.Set(("ssl.truststore.location", "/tmp/x"))),
            "spec.config[ssl.truststore.location]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Etl.Set(("ssl.protocol", "TLSv1.3")))
        ),
        Denies(
            "CN-05",
            Create(Etl.WithBootstrapServers("kafka")),
            "spec.bootstrapServers: Invalid value: \"kafka\": must be host:port",
            Create(Etl.WithBootstrapServers("kafka:9092,[2001:db8::7]:9092,"))
        ),
        Denies(
            "CN-05",
            Create(Etl.WithBootstrapServers("a:9092,b:65536")),
            "spec.bootstrapServers: Invalid value: \"b:65536\": must be host:port",
            Create(Etl.WithBootstrapServers("a:9092,b:65535"))
        ),
        Denies(
            "CN-05",
            Create(Etl.WithBootstrapServers("SASL_SSL://etl:hunter2@kafka:9092")),
            "spec.bootstrapServers: Invalid value: \"<redacted>\": must be host:port; "
                + "set credentials in spec.authentication",
            Create(Etl.WithBootstrapServers("kafka:9092"))
        ),
        Denies(
            "CN-05",
            Create(Etl.WithBootstrapServers("kafka:0")),
            "spec.bootstrapServers: Invalid value: \"kafka:0\": must be host:port",
            Create(Etl.WithBootstrapServers("kafka:1"))
        ),
        Denies(
            "CN-05",
            Create(External.InCluster("prod")),
            "spec.bootstrapServers: Forbidden: cannot be combined with clusterRef",
            Create(External)
        ),
        Denies(
            "CN-05",
            Create(Etl with { Spec = Etl.Spec with { ClusterRef = null } }),
            "spec.clusterRef: Required value: set either clusterRef or bootstrapServers",
            Create(Etl)
        ),
        Denies(
            "CN-06",
            Create(WithAuthentication(ClientAuthenticationType.Mtls)),
            "spec.authentication.certificateAndKey: Required value: must be set for authentication type \"mtls\"",
            Create(WithAuthentication(ClientAuthenticationType.Mtls, certificate: Certificate))
        ),
        Denies(
            "CN-06",
            Create(WithAuthentication(ClientAuthenticationType.ScramSha512, password: Secret)),
            "spec.authentication.username: Required value: must be set for authentication type \"scram-sha-512\"",
            Create(WithAuthentication(ClientAuthenticationType.ScramSha512, "etl", Secret))
        ),
        Denies(
            "CN-06",
            Create(WithAuthentication(ClientAuthenticationType.Plain, "etl")),
            "spec.authentication.password: Required value: must be set for authentication type \"plain\"",
            Create(WithAuthentication(ClientAuthenticationType.Plain, "etl", Secret))
        ),
        Denies(
            "CN-06",
            Create(WithAuthentication(ClientAuthenticationType.Plain, "etl", Secret, Certificate)),
            "spec.authentication.certificateAndKey: Forbidden: does not apply to authentication type \"plain\"",
            Create(WithAuthentication(ClientAuthenticationType.Plain, "etl", Secret))
        ),
        Denies(
            "CN-06",
            Create(
                External with
                {
                    Spec = External.Spec with
                    {
                        Authentication = new ClientAuthentication { CertificateAndKey = Certificate },
                    },
                }
            ),
            "spec.trustedCertificates: Required value: must be set for authentication type \"mtls\"",
            Create(WithAuthentication(ClientAuthenticationType.Mtls, certificate: Certificate))
        ),
        Denies(
            "CN-06",
            Create(WithAuthentication(ClientAuthenticationType.Plain, "etl", Secret).InCluster("prod")),
            "spec.authentication: Forbidden: applies only to bootstrapServers; "
                + "with clusterRef, reference a KafkaUser in userRef",
            Create(WithUserRef(Etl))
        ),
        Denies(
            "CN-06",
            Create(Etl with { Spec = Etl.Spec with { TrustedCertificates = Secret } }),
            "spec.trustedCertificates: Forbidden: applies only to bootstrapServers; "
                + "the CA of a KafkaCluster is trusted automatically",
            Create(External with { Spec = External.Spec with { TrustedCertificates = Secret } })
        ),
        Denies(
            "CN-06",
            Create(WithUserRef(External)),
            "spec.userRef: Forbidden: applies only to clusterRef; with bootstrapServers, use spec.authentication",
            Create(WithUserRef(Etl))
        ),
        Denies(
            "CN-07",
            Create(Etl.WithPlugins(Plugin("debezium"), Plugin("debezium"))),
            "spec.plugins[1].name: Duplicate value: \"debezium\"",
            Create(Etl.WithPlugins(Plugin("debezium"), Plugin("jdbc")))
        ),
        Denies(
            "CN-07",
            Create(Etl.WithPlugins(Plugin("jdbc", "https://example.com/a.zip\nb\tjar\t-\thttp://example.com/b"))),
            "spec.plugins[0].artifacts[0].url: Invalid value: "
                + "must not contain line breaks, tabs or other control characters",
            Create(Etl.WithPlugins(Plugin("jdbc")))
        ),
        Denies(
            "CN-07",
            Create(Etl.WithPlugins(new FetchedPlugin { Name = "jdbc" })),
            "spec.plugins[0].artifacts: Required value: must have at least one artifact",
            Create(Etl.WithPlugins(Plugin("jdbc")))
        ),
        Denies(
            "CN-07",
            Create(Etl.WithPlugins(Plugin("jdbc", "http://repo.example.com/jdbc.zip"))),
            "spec.plugins[0].artifacts[0].sha512: Required value: "
                + "must be set for an http URL, because the download cannot be verified otherwise",
            Create(Etl.WithPlugins(Plugin("jdbc", "http://repo.example.com/jdbc.zip", new string('0', 128))))
        ),
        Denies(
            "CN-09",
            Update(Etl, Etl.WithGroupId("connect")),
            "spec.groupId: Forbidden: is immutable, because a new group would restart every connector "
                + "from the beginning",
            Update(Etl, Etl.WithGroupId("etl"))
        ),
        Denies(
            "CN-09",
            Update(Etl, Etl with { Spec = Etl.Spec with { OffsetStorageTopic = "offsets" } }),
            "spec.offsetStorageTopic: Forbidden: is immutable, because the workers store their state in "
                + "topic \"etl-offsets\"",
            Update(Etl, Etl with { Spec = Etl.Spec with { OffsetStorageTopic = "etl-offsets" } })
        ),
        Denies(
            "CN-09",
            Update(Etl, Etl with { Spec = Etl.Spec with { StatusStorageTopic = "states" } }),
            "spec.statusStorageTopic: Forbidden: is immutable, because the workers store their state in "
                + "topic \"etl-status\"",
            Update(Etl, Etl with { Spec = Etl.Spec with { StatusStorageTopic = "etl-status" } })
        ),
        Warns(
            "CN-10",
            Create(WithJsonConverter("false")),
            "value.converter writes JSON without schemas, although schemaRegistryRef is set",
            Create(WithJsonConverter("true"))
        ),
        Warns(
            "CN-10",
            Create(WithJsonConverter("false", "key.converter")),
            "key.converter writes JSON without schemas, although schemaRegistryRef is set",
            Create(WithJsonConverter("true", "key.converter"))
        ),
        Denies(
            "CN-11",
            Create(WithExactlyOnce("enabled"), Prod.Version("3.2.0")),
            "spec.config[exactly.once.source.support]: Forbidden: requires version 3.3 or newer",
            Create(WithExactlyOnce("disabled"), Prod.Version("3.2.0"))
        ),
        Denies(
            "CN-11",
            Create(WithExactlyOnce("preparing", "3.2.0"), Prod),
            "spec.config[exactly.once.source.support]: Forbidden: requires version 3.3 or newer",
            Create(WithExactlyOnce("preparing"), Prod)
        ),
        Denies(
            "CN-12",
            Create(Etl.Set(("value.converter.ssl.key.password", "hunter2"))),
            "spec.config[value.converter.ssl.key.password]: Invalid value: \"<redacted>\": "
                + "use a ${secrets:NAME:KEY} reference",
            Create(Etl.Set(("value.converter.ssl.key.password", "${secrets:registry:password}")))
        ),
        Warns(
            "CN-12",
            Create(Etl.Set(("value.converter.basic.auth.user.info", "etl:hunter2"))),
            "spec.config[value.converter.basic.auth.user.info]: Invalid value: \"<redacted>\": "
                + "use a ${secrets:NAME:KEY} reference",
            Create(Etl.Set(("value.converter.basic.auth.user.info", "${secrets:registry:login}")))
        ),
        Denies(
            "CN-12",
            Create(Etl.WithPlugins(Plugin("jdbc", "https://etl:hunter2@repo.example.com/jdbc.zip"))),
            "spec.plugins[0].artifacts[0].url: Invalid value: must not contain a password; "
                + "use a URL that needs no authentication, or an image that contains the plugin",
            Create(Etl.WithPlugins(Plugin("jdbc")))
        ),
        Denies(
            "CN-13",
            Create(WithHeap("512m")),
            "spec.jvm.heap: Invalid value: \"512m\": must be at least 32Mi; "
                + "the suffix m means thousandths, and M means millions",
            Create(WithHeap("512M"))
        ),
    ];

    private static KafkaConnect WithAuthentication(
        ClientAuthenticationType type,
        string? username = null,
        SecretValue? password = null,
        CertificateAndKey? certificate = null
    ) =>
        External with
        {
            Spec = External.Spec with
            {
                TrustedCertificates = Secret,
                Authentication = new ClientAuthentication
                {
                    Type = type,
                    Username = username,
                    Password = password,
                    CertificateAndKey = certificate,
                },
            },
        };

    private static KafkaConnect WithUserRef(KafkaConnect connect) =>
        connect with
        {
            Spec = connect.Spec with { UserRef = new ObjectRef { Name = "etl" } },
        };

    private static KafkaConnect WithHeap(string heap) =>
        Etl with
        {
            Spec = Etl.Spec with { Jvm = new JvmOptions { Heap = Quantity.Parse(heap) } },
        };

    private static FetchedPlugin Plugin(
        string name,
        string url = "https://repo.example.com/plugin.zip",
        string? sha512 = null
    ) =>
        new()
        {
            Name = name,
            Artifacts =
            [
                new PluginArtifact
                {
                    Type = ArtifactType.Zip,
                    Url = url,
                    Sha512 = sha512,
                },
            ],
        };

    private static KafkaConnect WithJsonConverter(string schemasEnabled, string converter = "value.converter")
    {
        var connect = Etl.Set(
            (converter, "org.apache.kafka.connect.json.JsonConverter"),
            ($"{converter}.schemas.enable", schemasEnabled)
        );
        return connect with { Spec = connect.Spec with { SchemaRegistryRef = new ObjectRef { Name = "schemas" } } };
    }

    private static KafkaConnect WithExactlyOnce(string support, string? version = null)
    {
        var connect = Etl.Set(("exactly.once.source.support", support));
        return connect with { Spec = connect.Spec with { Version = version } };
    }
}
