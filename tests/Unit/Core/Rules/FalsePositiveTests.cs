using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.ConnectSamples;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

/// <summary>Tests valid writes that a rule could easily report by mistake.</summary>
public sealed class FalsePositiveTests
{
    private static readonly Dictionary<string, RuleInput> Inputs = new()
    {
        ["broker setting that is explicitly set to Kafka's default"] = Create(
            Prod.Set(("message.max.bytes", "1048588"))
        ),
        ["maximum rate, which is Kafka's default"] = Create(
            Prod.Set(("log.cleaner.io.max.bytes.per.second", "1.7976931348623157E308"))
        ),
        ["settings for the authorizer, config providers and tiered storage"] = Create(
            WithCustomImage.Set(
                ("allow.everyone.if.no.acl.found", "true"),
                ("config.providers", "env"),
                ("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider"),
                ("remote.log.storage.system.enable", "true"),
                ("remote.log.storage.manager.class.name", "com.example.Bucket"),
                ("rsm.config.aws.secret.access.key", "${env:AWS_KEY}"),
                ("rlmm.config.remote.log.metadata.topic.replication.factor", "3")
            )
        ),
        ["topic setting that is explicitly set to Kafka's default"] = Create(
            Orders.Set(("max.message.bytes", "1048588")),
            Prod
        ),
        ["compacted topic with unlimited retention"] = Create(
            Orders.Set(("cleanup.policy", "compact"), ("retention.ms", "-1"))
        ),
        ["topic whose retention.bytes exceeds the cluster default"] = Update(
            Orders,
            Orders.Set(("retention.bytes", "21474836480")),
            Prod.Set(("log.retention.bytes", "10737418240"))
        ),
        ["longer ZooKeeper session timeout"] = Create(WithZooKeeper().Set(("zookeeper.session.timeout.ms", "30000"))),
        ["upgrade of nodes whose volumes have a label selector"] = Update(
            WithVolumeSelector(),
            WithVolumeSelector().Version("4.3.1")
        ),
        ["URI whose user and password are Secret references"] = Create(
            ConnectorSamples.OrdersIn.Set(
                ("connection.uri", "mongodb://${secrets:shop:user}:${secrets:shop:password}@db:27017")
            )
        ),
        ["JDBC URL with a port and a user@server login"] = Create(
            ConnectorSamples.OrdersOut.Set(
                ("connection.url", "jdbc:sqlserver://shop.database.windows.net:1433;database=orders;user=etl@shop")
            )
        ),
        ["every listener option on a listener type that supports it"] = Create(WithExternalListeners()),
        ["rack awareness with an affinity that does not use the rack label"] = Create(WithRacksAndAntiAffinity()),
        ["volume expansion that is reverted before it completes"] = Update(Prod.Brokers(Nodes(3, Disk(200))), Prod) with
        {
            Related = new PendingVolumeExpansion(),
        },
        ["deeply nested JSON schema"] = Create(
            RegistrySamples.OrderValue.With(spec =>
                spec with
                {
                    Type = SchemaType.Json,
                    Schema = string.Concat(Enumerable.Repeat("{\"items\":", 100)) + "true" + new string('}', 100),
                }
            )
        ),
        ["schema registry whose only change is the replica count"] = Update(
            RegistrySamples.Shop,
            RegistrySamples.Shop.With(spec => spec with { Replicas = 3 })
        ),
        ["KafkaConnect with custom TLS settings"] = Create(
            Etl.Set(
                ("ssl.cipher.suites", "TLS_AES_256_GCM_SHA384"),
                ("ssl.enabled.protocols", "TLSv1.3"),
                ("ssl.protocol", "TLSv1.3")
            )
        ),
        ["KafkaConnect with a memory limit of 0, which means no limit"] = Create(
            Etl with
            {
                Spec = Etl.Spec with { Resources = Memory("0", "0") },
            }
        ),
        ["two sinks that copy a topic to one database"] = Create(
            OrdersOut,
            OrdersOut with
            {
                Metadata = OrdersOut.Metadata with { Name = "orders-copy" },
            },
            Etl,
            Prod
        ),
        ["repository over SSH"] = Create(
            SourceCases.Payments with
            {
                Spec = new GitSourceSpec
                {
                    Url = "ssh://git@git.example.com/payments.git",
                    Credentials = new ObjectRef { Name = "payments-git" },
                },
            }
        ),
        ["annotations whose values request no action"] = Create(
            WithAnnotations(("paused", "false"), ("cascade", "false"), ("hold", ""), ("rebalance", ""))
        ),
    };

    public static TheoryData<string> Names => [.. Inputs.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Valid_write_has_no_violations(string name) => Assert.Empty(RuleSet.Validate(Inputs[name]).Violations);

    private static KafkaCluster WithAnnotations(params (string Name, string Value)[] annotations) =>
        Prod with
        {
            Metadata = Prod.Metadata with
            {
                Annotations = annotations.ToDictionary(
                    annotation => $"gitopskafka.io/{annotation.Name}",
                    annotation => annotation.Value
                ),
            },
        };

    private static KafkaCluster WithZooKeeper() =>
        Prod with
        {
            Spec = Prod.Spec with
            {
                Version = "3.9.2",
                Controllers = null,
                Zookeeper = new ZooKeeperNodes
                {
                    Replicas = 3,
                    Storage = new Storage { Volumes = [Disk(10)] },
                    Resources = Memory("1Gi", "1Gi"),
                    Jvm = new JvmOptions { Heap = Quantity.Parse("512Mi") },
                },
            },
        };

    private static KafkaCluster WithExternalListeners()
    {
        var common = new ExternalAccess
        {
            BrokerHost = "broker-{id}.example.com",
            AdvertisedPort = 443,
            Annotations = new Dictionary<string, string> { ["example.com/pool"] = "public" },
            CertificateAndKey = new CertificateAndKey { SecretName = "kafka-public" },
        };
        Listener[] listeners =
        [
            new()
            {
                Name = "nodes",
                Port = 9093,
                Tls = true,
                Authentication = null,
                Type = ListenerType.NodePort,
                External = common with
                {
                    NodePort = 30_000,
                    BrokerNodePort = 30_001,
                    AddressType = NodeAddressType.InternalIP,
                },
            },
            new()
            {
                Name = "balanced",
                Port = 9094,
                Tls = true,
                Authentication = null,
                Type = ListenerType.LoadBalancer,
                External = common with { Class = "metallb", SourceRanges = ["10.0.0.0/8"] },
            },
            new()
            {
                Name = "web",
                Port = 9095,
                Tls = true,
                Authentication = null,
                Type = ListenerType.Ingress,
                External = common with { Class = "nginx", BootstrapHost = "kafka.example.com" },
            },
            new()
            {
                Name = "assigned",
                Port = 9096,
                Tls = true,
                Authentication = null,
                Type = ListenerType.LoadBalancer,
            },
        ];
        return Prod with { Spec = Prod.Spec with { Listeners = listeners } };
    }

    private static KafkaCluster WithRacksAndAntiAffinity()
    {
        var cluster = Prod.Brokers(
            Prod.Spec.Brokers with
            {
                Template = new PodTemplate { Affinity = FreeFormObject.Parse("""{"podAntiAffinity":{}}""") },
            }
        );
        return cluster with { Spec = cluster.Spec with { Rack = new RackAwareness() } };
    }

    private static KafkaCluster WithVolumeSelector() =>
        Prod.Brokers(
            Nodes(
                3,
                Disk(100) with
                {
                    Selector = new LabelSelector
                    {
                        MatchLabels = new Dictionary<string, string> { ["disk"] = "kafka" },
                    },
                }
            )
        );

    /// <summary>Has no related resources. The StatefulSet of the brokers still has the previous volume size.</summary>
    private sealed class PendingVolumeExpansion : IRelatedResources
    {
        public bool IsComplete => false;

        public Quantity? ClaimTemplateSize(string @namespace, string statefulSet, string template) =>
            (@namespace, statefulSet, template) == ("streaming", "prod-brokers", "data-0")
                ? Quantity.Parse("100Gi")
                : null;
    }

    /// <summary>A cluster with its own image. The official image has no plugin for tiered storage.</summary>
    private static KafkaCluster WithCustomImage =>
        Prod with
        {
            Spec = Prod.Spec with { Image = "registry.example.com/kafka:4.2.1" },
        };
}
