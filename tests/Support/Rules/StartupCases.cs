using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>Cases for configuration that Kafka rejects at startup or when it creates a topic.</summary>
internal static class StartupCases
{
    private const string Overrides = "max.connections.per.ip.overrides";
    private const string MetadataListener = "remote.log.metadata.manager.listener.name";
    private const string Selector = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    public static IEnumerable<RuleCase> All => [.. Related, .. Formats, .. Components, .. Topics, .. Suggestions];

    private static KafkaCluster Tiered =>
        Prod.Set(
            ("remote.log.storage.system.enable", "true"),
            ("remote.log.storage.manager.class.name", "com.example.Bucket")
        );

    private static KafkaTopic RemoteOrders => Orders.Set(("remote.storage.enable", "true"));

    private static IEnumerable<RuleCase> Related =>
        [
            Setting(
                "KC-117",
                Prod.Set(("log.cleaner.max.compaction.lag.ms", "3600000")),
                "log.cleaner.min.compaction.lag.ms",
                "3600001",
                "3600000",
                "3600001: must be at most log.cleaner.max.compaction.lag.ms (3600000); change one of the two"
            ),
            Setting(
                "KC-117",
                Prod,
                "group.consumer.session.timeout.ms",
                "44999",
                "45000",
                "44999: must be at least group.consumer.min.session.timeout.ms (45000 by default); "
                    + "change one of the two"
            ),
            Setting(
                "KC-117",
                Prod,
                "connections.max.idle.ms",
                "100",
                "-1",
                "100: must be greater than connection.failed.authentication.delay.ms (100 by default); "
                    + "change one of the two"
            ),
            Setting(
                "KC-117",
                Prod,
                "log.cleaner.threads",
                "128",
                "127",
                "128: each thread needs over 1 MiB; set log.cleaner.dedupe.buffer.size to 134217856 or more"
            ),
            Setting(
                "KC-117",
                Prod,
                "group.coordinator.rebalance.protocols",
                "consumer",
                "classic,consumer",
                "\"consumer\": must include \"classic\""
            ),
            Setting(
                "KC-117",
                Prod,
                "max.connections.per.ip",
                "0",
                "1",
                $"0: must be at least 1 unless {Overrides} lists an address"
            ),
            Setting(
                "KC-117",
                Tiered,
                "log.local.retention.ms",
                "604800001",
                "604800000",
                "604800001: must not keep more than log.retention.hours (168 by default); use -2 to keep the same"
            ),
        ];

    private static IEnumerable<RuleCase> Formats =>
        [
            Setting(
                "KC-118",
                Prod,
                Overrides,
                "10.0.0.0/8:100",
                "10.0.0.7:100",
                "\"10.0.0.0/8:100\": entry \"10.0.0.0/8:100\" must name one IP address or host; "
                    + "Kafka accepts no CIDR range, wildcard or brackets"
            ),
            Warns(
                "KC-118",
                Create(Prod.Set((Overrides, "billing:100"))),
                $"spec.config[{Overrides}]: no node can start while \"billing\" does not resolve; use an IP address",
                Create(Prod.Set((Overrides, "::1:100")))
            ),
            Setting(
                "KC-118",
                Tiered,
                MetadataListener,
                "PLAINTEXT",
                "plain",
                "\"PLAINTEXT\": the brokers have no such listener; supported values: \"REPLICATION\", \"PLAIN\""
            ),
            Setting(
                "KC-118",
                Prod,
                "replica.selector.class",
                "RackAware",
                Selector,
                $"\"RackAware\": \"RackAware\" is not a fully qualified class name; built in: {Selector}"
            ),
            Warns(
                "KC-118",
                Create(Prod.Set(("metric.reporters", "com.example.Lag"))),
                "spec.config[metric.reporters]: nodes start only if the image contains \"com.example.Lag\"; "
                    + "set spec.image to such an image",
                Create(Prod.Set(("metric.reporters", "org.apache.kafka.common.metrics.JmxReporter")))
            ),
            Setting(
                "KC-118",
                Prod with
                {
                    Spec = Prod.Spec with { InternalTls = true },
                },
                "ssl.cipher.suites",
                "AES256-GCM-SHA384",
                "TLS_AES_256_GCM_SHA384",
                "\"AES256-GCM-SHA384\": \"AES256-GCM-SHA384\" is not an IANA name, such as TLS_AES_256_GCM_SHA384"
            ),
        ];

    private static IEnumerable<RuleCase> Components =>
        [
            Setting(
                "KC-119",
                Prod,
                "socket.send.buffer.bytes",
                "0",
                "-1",
                "0: must be at least 1, or -1 for the default of the operating system"
            ),
            Setting("KC-119", Prod, "metadata.log.segment.ms", "0", "1", "0: must be at least 1"),
            Setting(
                "KC-119",
                Prod,
                "log.cleaner.dedupe.buffer.size",
                "2147483648",
                "1073741824",
                "2147483648: the log cleaner's buffers do not fit in the brokers' heap of 2Gi; "
                    + "lower this value or raise spec.brokers.jvm.heap"
            ),
        ];

    private static IEnumerable<RuleCase> Topics =>
        [
            Denies(
                "KT-30",
                Create(
                    Orders.Set(("max.compaction.lag.ms", "999")),
                    Prod.Set(("log.cleaner.min.compaction.lag.ms", "1000"))
                ),
                "spec.config[max.compaction.lag.ms]: Invalid value: 999: "
                    + "must be at least min.compaction.lag.ms (1000 from the cluster); change one of the two",
                Create(Orders.Set(("max.compaction.lag.ms", "999")), Prod)
            ),
            Denies(
                "KT-30",
                Create(Orders.Set(("min.compaction.lag.ms", "1001"), ("max.compaction.lag.ms", "1000"))),
                "spec.config[min.compaction.lag.ms]: Invalid value: 1001: "
                    + "must be at most max.compaction.lag.ms (1000); change one of the two",
                Create(Orders.Set(("min.compaction.lag.ms", "1000"), ("max.compaction.lag.ms", "1000")))
            ),
            Denies(
                "KT-30",
                Create(RemoteOrders.Set(("retention.ms", "999")), Tiered.Set(("log.local.retention.ms", "1000"))),
                "spec.config[retention.ms]: Invalid value: 999: "
                    + "is less than local.retention.ms (1000 from the cluster); "
                    + "set local.retention.ms to -2 or a lower value",
                Create(RemoteOrders.Set(("retention.ms", "999")), Tiered)
            ),
        ];

    private static IEnumerable<RuleCase> Suggestions =>
        [
            Warns(
                "KC-052",
                Create(Prod.Set(("retention.ms", "86400000"))),
                "spec.config[retention.ms]: unknown for Kafka 4.2; did you mean \"log.retention.ms\"?",
                Create(Prod.Set(("log.retention.ms", "86400000")))
            ),
            Denies(
                "KT-21",
                Create(Orders.Set(("log.retention.hours", "24"))),
                "spec.config[log.retention.hours]: Forbidden: unknown topic setting; did you mean \"retention.ms\"?",
                Create(Orders.Set(("retention.ms", "86400000")))
            ),
        ];

    private static RuleCase Setting(
        string id,
        KafkaCluster cluster,
        string name,
        string bad,
        string good,
        string text
    ) =>
        Denies(
            id,
            Create(cluster.Set((name, bad))),
            $"spec.config[{name}]: Invalid value: {text}",
            Create(cluster.Set((name, good)))
        );
}
