using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ClusterCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-001",
            Create(Prod.Controllers(2)),
            "spec.controllers.replicas: Invalid value: 2: must be odd (1, 3, 5): two voters tolerate no failure",
            Create(Prod.Controllers(3))
        ),
        Denies(
            "KC-001",
            Create(Dev.Brokers(2)),
            "spec.brokers.replicas: Invalid value: 2: must be odd (1, 3, 5): two voters tolerate no failure",
            Create(Dev.Brokers(3))
        ),
        Warns(
            "KC-001",
            Create(Prod.Controllers(4)),
            "spec.controllers.replicas: Invalid value: 4: must be odd (1, 3, 5): "
                + "4 voters tolerate no more failures than 3",
            Create(Prod.Controllers(5))
        ),
        Warns(
            "KC-002",
            Create(Prod.Controllers(1)),
            "one controller: losing its volume loses the cluster metadata",
            Create(Prod)
        ),
        Warns("KC-002", Create(Dev), "one broker: losing its volume loses every record", Create(Dev.Brokers(3))),
        Denies(
            "KC-003",
            Create(Prod.Brokers(0)),
            "spec.brokers.replicas: Required value: at least one broker",
            Create(Dev)
        ),
        Denies(
            "KC-003",
            Create(Prod.Controllers(0)),
            "spec.controllers.replicas: Required value: at least one controller",
            Create(Prod.Controllers(1))
        ),
        Warns(
            "KC-005",
            Create(Dev.Brokers(5)),
            "combined roles are for development; use separate controllers",
            Create(Dev.Brokers(3))
        ),
        Denies(
            "KC-005",
            Create(WithProductionProfile(Dev.Brokers(3))),
            "combined roles are for development; use separate controllers",
            Create(WithProductionProfile(Prod))
        ),
        Denies(
            "KC-007",
            Update(WithQuorumVersion(0), Prod.Controllers(5)),
            "spec.controllers.replicas: Forbidden: a static quorum cannot be scaled; "
                + "raise kraft.version to 1 with kafka-features.sh",
            Update(WithQuorumVersion(1), Prod.Controllers(5))
        ),
        Denies(
            "KC-008",
            Update(Prod.EphemeralControllers(3), Prod.EphemeralControllers(1)),
            "spec.controllers.replicas: Invalid value: 1: cannot change from 3: "
                + "without persistent storage, a quorum can be scaled only if it has at least three voters before and after",
            Update(Prod, Prod.Controllers(1))
        ),
        Denies(
            "KC-008",
            Update(Prod.EphemeralControllers(1), Prod.EphemeralControllers(3)),
            "spec.controllers.replicas: Invalid value: 3: cannot change from 1: "
                + "without persistent storage, a quorum can be scaled only if it has at least three voters before and after",
            Update(Prod.Controllers(1), Prod)
        ),
        Denies(
            "KC-008",
            Update(Prod, Prod with { Spec = Prod.Spec with { Controllers = null } }),
            "spec.controllers: Forbidden: cannot be removed, because no broker is a voter; "
                + "create a new cluster and move the data",
            Update(Dev, Dev.Brokers(3))
        ),
        Denies(
            "KC-008",
            Update(Dev, Dev with { Spec = Dev.Spec with { Controllers = new NodeRole { Replicas = 3 } } }),
            "spec.controllers: Forbidden: can be added only if both the controllers and the brokers have storage",
            Update(Dev, Dev with { Spec = Dev.Spec with { Controllers = Prod.Spec.Controllers } })
        ),
        Denies(
            "KC-008",
            Update(Dev.EphemeralBrokers(1), Dev.EphemeralBrokers(3)),
            "spec.brokers.replicas: Invalid value: 3: cannot change from 1: without persistent storage, "
                + "combined nodes can be scaled only if there are at least three before and after",
            Update(Dev.EphemeralBrokers(3), Dev.EphemeralBrokers(5))
        ),
        Denies(
            "KC-009",
            Update(
                Prod,
                Prod.Brokers(2),
                Orders.WithReplicationFactor(2) with
                {
                    Status = new KafkaTopicStatus { ReplicationFactor = 3 },
                }
            ),
            "spec.brokers.replicas: Invalid value: 2: topic \"orders\" still has 3 replicas of each "
                + "partition; keep at least that many brokers, or lower its replicationFactor first",
            Update(Prod.Brokers(4), Prod, Orders with { Status = new KafkaTopicStatus { ReplicationFactor = 3 } })
        ),
        Denies(
            "KC-009",
            Update(Prod.Brokers(4), Prod, Orders with { Status = new KafkaTopicStatus { ReplicationFactor = 4 } }),
            "spec.brokers.replicas: Invalid value: 3: topic \"orders\" still has 4 replicas of each "
                + "partition; keep at least that many brokers, or lower its replicationFactor first",
            Update(
                Prod.Brokers(5),
                Prod.Brokers(4),
                Orders with
                {
                    Status = new KafkaTopicStatus { ReplicationFactor = 4 },
                }
            )
        ),
        Denies(
            "KC-010",
            Update(Prod, Prod.Brokers(2), Orders),
            "spec.brokers.replicas: Invalid value: 2: KafkaTopic \"orders\" has replicationFactor 3",
            Update(Prod, Prod.Brokers(2).Set(("default.replication.factor", "2")), Orders.WithReplicationFactor(2))
        ),
        Denies(
            "KC-010",
            Update(
                Prod.Brokers(5),
                Prod,
                Orders.WithReplicationFactor(4),
                Orders.Named("returns").WithReplicationFactor(5),
                Orders.Named("payments").WithReplicationFactor(5)
            ),
            "spec.brokers.replicas: Invalid value: 3: KafkaTopic \"payments\" has replicationFactor 5",
            Update(Prod, Prod.Set(("num.io.threads", "16")), Orders.WithReplicationFactor(5))
        ),
        Denies(
            "KC-011",
            Create(Prod.Brokers(2)),
            "spec.config[default.replication.factor]: Invalid value: 3: must be at most 2, the number of brokers",
            Create(Prod)
        ),
        Denies(
            "KC-012",
            Create(Dev.Set(("offsets.topic.replication.factor", "3"))),
            "spec.config[offsets.topic.replication.factor]: Invalid value: 3: must be at most 1, the number of brokers",
            Create(Dev.Set(("offsets.topic.replication.factor", "1")))
        ),
        Denies(
            "KC-013",
            Create(Prod.Set(("default.replication.factor", "2"), ("min.insync.replicas", "3"))),
            "spec.config[min.insync.replicas]: Invalid value: 3: must not exceed default.replication.factor 2",
            Create(Prod.Set(("default.replication.factor", "2")))
        ),
        Denies(
            "KC-013",
            Create(Dev.Set(("min.insync.replicas", "2"))),
            "spec.config[min.insync.replicas]: Invalid value: 2: must be at most 1, the number of brokers",
            Create(Dev.Set(("min.insync.replicas", "1")))
        ),
        Warns(
            "KC-014",
            Create(Prod.Set(("min.insync.replicas", "3"))),
            "min.insync.replicas equals the replication factor: any restart blocks acks=all producers",
            Create(Prod)
        ),
        Warns(
            "KC-014",
            Create(Prod.Set(("default.replication.factor", "2"))),
            "min.insync.replicas equals the replication factor: any restart blocks acks=all producers",
            Create(Dev.Set(("default.replication.factor", "1"), ("min.insync.replicas", "1")))
        ),
        Denies(
            "KC-015",
            Create(Prod.Set(("transaction.state.log.replication.factor", "2"), ("transaction.state.log.min.isr", "3"))),
            "spec.config[transaction.state.log.min.isr]: Invalid value: 3: "
                + "must not exceed transaction.state.log.replication.factor 2",
            Create(Prod.Set(("transaction.state.log.min.isr", "2")))
        ),
        Denies(
            "KC-015",
            Create(Dev.Set(("transaction.state.log.min.isr", "2"))),
            "spec.config[transaction.state.log.min.isr]: Invalid value: 2: "
                + "must not exceed transaction.state.log.replication.factor 1",
            Create(Dev.Set(("transaction.state.log.min.isr", "1")))
        ),
        Warns(
            "KC-016",
            Create(Prod with { Spec = Prod.Spec with { Config = Config(("default.replication.factor", "1")) } }),
            "default.replication.factor is 1; set it to 3",
            Create(Prod with { Spec = Prod.Spec with { Config = Config() } })
        ),
        Warns(
            "KC-016",
            Create(Prod.Set(("min.insync.replicas", "1"))),
            "min.insync.replicas is 1; set it to 2",
            Create(Dev.Set(("min.insync.replicas", "1")))
        ),
        Warns(
            "KC-016",
            Create(Prod.Set(("default.replication.factor", "2"), ("min.insync.replicas", "1"))),
            "min.insync.replicas is 1; set it to 2, and default.replication.factor to 3",
            Create(Prod)
        ),
        Denies(
            "KC-017",
            Create(Prod.Version("3.2.0")),
            "spec.version: Unsupported value: \"3.2.0\": must be an Apache Kafka release from 3.9.0 on, such as 4.2.1",
            Create(Prod.Version("3.9.2"))
        ),
        Denies(
            "KC-018",
            Update(Prod.Version("4.3.1").Finalized("4.3-IV0"), Prod),
            "spec.version: Forbidden: cannot downgrade to 4.2.1: metadata version is 4.3-IV0",
            Update(Prod.Version("4.3.1").Finalized("4.2-IV1"), Prod)
        ),
        Denies(
            "KC-019",
            Update(Prod.Version("3.2.0").Running("3.2.0"), Prod),
            "spec.version: Forbidden: an upgrade from 3.2 to 4.2 must pass through 3.9",
            Update(Prod.Version("3.2.0").Running("3.2.0"), Prod.Version("3.9.2"))
        ),
        Denies(
            "KC-019",
            Update(Prod.Version("3.9.2").Running("3.2.0"), Prod),
            "spec.version: Forbidden: an upgrade from 3.2 to 4.2 must pass through 3.9",
            Update(Prod.Version("3.9.2").Running("3.9.2"), Prod)
        ),
        Denies(
            "KC-019",
            Update(Prod.Version("3.2.0"), Prod),
            "spec.version: Forbidden: an upgrade from 3.2 to 4.2 must pass through 3.9",
            Update(Prod.Version("3.3.0"), Prod)
        ),
        Warns(
            "KC-020",
            Update(Prod.Running("3.9.2"), Prod.Version("4.3.1")),
            "the upgrade from 3.9.2 to 4.2.1 is not complete: nodes will run three versions until all of "
                + "them run 4.3.1",
            Update(Prod.Running("3.9.2"), Prod.Version("3.9.2"))
        ),
        Warns(
            "KC-024",
            Create(ManuallyFinalized.Finalized("4.2-IV0")),
            MetadataVersionBehind,
            Create(ManuallyFinalized.Finalized("4.2-IV1"))
        ),
        Warns(
            "KC-024",
            Create(ManuallyFinalized.Finalized("4.2-IV0")),
            MetadataVersionBehind,
            Create(Prod.Finalized("4.2-IV0"))
        ),
        Warns(
            "KC-024",
            Create(ManuallyFinalized.Finalized("4.2-IV0")),
            MetadataVersionBehind,
            Create(ManuallyFinalized.Finalized("4.2-IV0").Version("4.3.1"))
        ),
        Warns(
            "KC-024",
            Create(ManuallyFinalized.Finalized("4.2-IV0")),
            MetadataVersionBehind,
            Create(WithFinalizeAnnotation(ManuallyFinalized.Finalized("4.2-IV0")))
        ),
        Denies(
            "KC-025",
            Create(WithImage("kafka:latest")),
            "spec.image: Invalid value: \"kafka:latest\": a fixed tag or digest is required",
            Create(WithImage("registry.example.com:5000/kafka:4.2.1"))
        ),
        Denies(
            "KC-025",
            Create(WithImage("registry.example.com:5000/kafka")),
            "spec.image: Invalid value: \"registry.example.com:5000/kafka\": a fixed tag or digest is required",
            Create(WithImage("kafka@sha256:0123456789abcdef"))
        ),
        Denies(
            "KC-025",
            Create(WithImage("apache/kafka:4.3.1")),
            "spec.image: Invalid value: \"apache/kafka:4.3.1\": is Kafka 4.3.1, but spec.version is 4.2.1; "
                + "change one of them. If the tag is not a Kafka version, replace it with the image's digest",
            Create(WithImage("team/kafka:build-77"))
        ),
        Denies(
            "KC-026",
            Create(Prod.Brokers(Nodes(3, new Volume { Id = 0 }))),
            "spec.brokers.storage.volumes[0].size: Required value",
            Create(Prod.Brokers(Nodes(3, Disk(1))))
        ),
        Denies(
            "KC-026",
            Create(Prod.Brokers(Nodes(3, new Volume { Id = 0, Size = Quantity.Parse("500Mi") }))),
            "spec.brokers.storage.volumes[0].size: Invalid value: \"500Mi\": must be at least 1Gi",
            Create(Prod.Brokers(Nodes(3, Disk(1))))
        ),
        Denies(
            "KC-026",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Storage = new Storage { Volumes = [] } })),
            "spec.brokers.storage.volumes: Required value: at least one volume, or ephemeral: true",
            Create(Prod)
        ),
        Denies(
            "KC-026",
            Create(Prod.Brokers(WithHeap("512m", "8Gi"))),
            "spec.brokers.jvm.heap: Invalid value: \"512m\": must be at least 32Mi; "
                + "the suffix m means thousandths, and M means millions",
            Create(Prod.Brokers(WithHeap("512M", "8Gi")))
        ),
        Denies(
            "KC-026",
            Create(Prod.Brokers(WithHeap("31Mi", "8Gi"))),
            "spec.brokers.jvm.heap: Invalid value: \"31Mi\": must be at least 32Mi; "
                + "the suffix m means thousandths, and M means millions",
            Create(Prod.Brokers(WithHeap("32Mi", "8Gi")))
        ),
        Denies(
            "KC-026",
            Create(WithThrottle("50m")),
            $"spec.rebalance.throttleBytesPerSecond: Invalid value: \"50m\": {ThrottleTooLow}",
            Create(WithThrottle("50M"))
        ),
        Denies(
            "KC-026",
            Create(WithThrottle("50")),
            $"spec.rebalance.throttleBytesPerSecond: Invalid value: \"50\": {ThrottleTooLow}",
            Create(WithThrottle("0"))
        ),
        Denies(
            "KC-026",
            Create(WithThrottle("1023")),
            $"spec.rebalance.throttleBytesPerSecond: Invalid value: \"1023\": {ThrottleTooLow}",
            Create(WithThrottle("1Ki"))
        ),
        Denies(
            "KC-027",
            Update(Prod, Prod.Brokers(Nodes(3, Disk(50)))),
            "spec.brokers.storage.volumes[0].size: Forbidden: cannot shrink from 100Gi to 50Gi; "
                + "give the volume a new id, and the worker moves the data",
            Update(Prod, Prod.Brokers(Nodes(3, Disk(200))))
        ),
        Denies(
            "KC-028",
            Update(Prod.Brokers(Nodes(3, Disk(100, 0, "gp2"))), Prod.Brokers(Nodes(3, Disk(100, 0, "gp3")))),
            "spec.brokers.storage.volumes[0].class: Forbidden: cannot change from \"gp2\" to \"gp3\"; "
                + "give the volume a new id, and the worker moves the data",
            Update(Prod, Prod.Brokers(Nodes(3, Disk(100), Disk(100, 1, "gp3"))))
        ),
        Denies(
            "KC-028",
            Update(Prod, Prod.Brokers(Nodes(3, Disk(100, 0, "gp3")))),
            "spec.brokers.storage.volumes[0].class: Forbidden: cannot change from the default class to \"gp3\"; "
                + "give the volume a new id, and the worker moves the data",
            Update(Prod.Brokers(Nodes(3, Disk(100, 0, "gp3"))), Prod.Brokers(Nodes(3, Disk(200, 0, "gp3"))))
        ),
        Denies(
            "KC-028",
            Update(Prod.Brokers(WithVolumeSelector("disk", "kafka")), Prod.Brokers(WithVolumeSelector("disk", "nvme"))),
            "spec.brokers.storage.volumes[0].selector: Forbidden: cannot change after creation: "
                + "existing PVCs stay bound to their volumes; "
                + "give the volume a new id, and the worker moves the data",
            Update(Prod.Brokers(WithVolumeSelector("disk", "kafka")), Prod.Brokers(WithVolumeSelector("disk", "kafka")))
        ),
        Denies(
            "KC-028",
            Update(Prod.Brokers(WithVolumeSelector("disk", "kafka")), Prod),
            "spec.brokers.storage.volumes[0].selector: Forbidden: cannot change after creation: "
                + "existing PVCs stay bound to their volumes; "
                + "give the volume a new id, and the worker moves the data",
            Update(Prod, Prod)
        ),
        Denies(
            "KC-029",
            ResizeVolumes("local"),
            "spec.brokers.storage.volumes[0].size: Forbidden: storage class \"local\" does not allow volume "
                + "expansion; set allowVolumeExpansion: true on it if its driver supports expansion",
            ResizeVolumes("gp3")
        ),
        Denies(
            "KC-029",
            ResizeVolumes("local", 101),
            "spec.brokers.storage.volumes[0].size: Forbidden: storage class \"local\" does not allow volume "
                + "expansion; set allowVolumeExpansion: true on it if its driver supports expansion",
            ResizeVolumes("local", 100)
        ),
        Denies(
            "KC-030",
            Update(Prod, Prod.Brokers(Nodes(3))),
            "spec.brokers.storage: Forbidden: cannot change from \"persistent\"",
            Update(Prod, Prod)
        ),
        Denies(
            "KC-030",
            Update(Prod.Brokers(Nodes(3)), Prod),
            "spec.brokers.storage: Forbidden: cannot change from \"ephemeral\"",
            Update(Prod.Brokers(Nodes(3)), Prod.Brokers(Nodes(5)))
        ),
        Denies(
            "KC-031",
            Create(Prod.Brokers(Nodes(3, Disk(100, 0), Disk(100, 1), Disk(100, 1)))),
            "spec.brokers.storage.volumes[2].id: Duplicate value: 1: each volume of a node needs its own id",
            Create(Prod.Brokers(Nodes(3, Disk(100, 0), Disk(100, 7))))
        ),
        Denies(
            "KC-031",
            Create(Prod.Brokers(Nodes(3, Disk(100, -1)))),
            "spec.brokers.storage.volumes[0].id: Invalid value: -1: must be at least 0",
            Create(Prod)
        ),
        Denies(
            "KC-033",
            Create(Prod.Brokers(WithMetadataVolume(7))),
            "spec.brokers.storage.metadataVolume: Not found: 7: must be the id of a volume: 1, 2",
            Create(Prod.Brokers(WithMetadataVolume(2)))
        ),
        Denies(
            "KC-034",
            Create(Dev.Brokers(Nodes(1))),
            "spec.brokers.storage: Forbidden: ephemeral storage loses the metadata log; "
                + "add volumes, or allow it in spec.exceptions",
            Create(Dev.Brokers(Nodes(3)))
        ),
        Denies(
            "KC-034",
            Create(Dev.Brokers(Nodes(1))),
            "spec.brokers.storage: Forbidden: ephemeral storage loses the metadata log; "
                + "add volumes, or allow it in spec.exceptions",
            Create(Dev.Brokers(Nodes(1)).WithException("KC-034"))
        ),
        Denies(
            "KC-050",
            Create(Prod.Set(("advertised.listeners", "PLAINTEXT://orders:9092"))),
            "spec.config[advertised.listeners]: Forbidden: managed by the operator; remove it",
            Create(Prod.Set(("controller.quorum.fetch.timeout.ms", "3000")))
        ),
        Denies(
            "KC-051",
            Create(Prod.Set(("inter.broker.protocol.version", "3.9"))),
            "spec.config[inter.broker.protocol.version]: Forbidden: removed in Kafka 4.0",
            Create(Prod)
        ),
        Denies(
            "KC-051",
            Create(Prod.Set(("zookeeper.connect", "zk:2181"))),
            "spec.config[zookeeper.connect]: Forbidden: removed in Kafka 4.0",
            Create(Prod)
        ),
        Denies(
            "KC-051",
            Create(Prod.Version("4.3.1").Set(("group.share.enable", "true"))),
            "spec.config[group.share.enable]: Forbidden: removed after Kafka 4.2",
            Create(Prod.Set(("group.share.enable", "true")))
        ),
        Warns(
            "KC-052",
            Create(Prod.Set(("log.retention.hour", "24"))),
            "spec.config[log.retention.hour]: unknown for Kafka 4.2; did you mean \"log.retention.hours\"?",
            Create(Prod.Set(("log.retention.hours", "24")))
        ),
        Warns(
            "KC-052",
            Create(Prod.Set(("audit.sink", "file"))),
            "spec.config[audit.sink]: unknown for Kafka 4.2",
            Create(Prod)
        ),
        Warns(
            "KC-052",
            Create(Prod.Set(("message.maximum.bytes", "1000000"))),
            "spec.config[message.maximum.bytes]: unknown for Kafka 4.2; did you mean \"message.max.bytes\"?",
            Create(Prod.Set(("message.max.bytes", "1000000")))
        ),
        Warns(
            "KC-052",
            Create(Prod.Set(("replica.fetch.min.byte", "1"))),
            "spec.config[replica.fetch.min.byte]: unknown for Kafka 4.2; did you mean \"replica.fetch.min.bytes\"?",
            Create(Prod.Set(("replica.fetch.min.bytes", "1")))
        ),
        Warns(
            "KC-052",
            Create(Prod.Set(("group.coordinator.background.threads", "4"))),
            "spec.config[group.coordinator.background.threads]: unknown for Kafka 4.2",
            Create(Prod.Version("4.3.1").Set(("group.coordinator.background.threads", "4")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("compression.type", "ZSTD"))),
            "spec.config[compression.type]: Unsupported value: \"ZSTD\": supported values: "
                + "\"uncompressed\", \"zstd\", \"lz4\", \"snappy\", \"gzip\", \"producer\"",
            Create(Prod.Set(("compression.type", "zstd")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("num.io.threads", "0"))),
            "spec.config[num.io.threads]: Invalid value: 0: must be at least 1",
            Create(Prod.Set(("num.io.threads", "1")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.retention.ms", "7d"))),
            "spec.config[log.retention.ms]: Invalid value: \"7d\": must be a number of milliseconds",
            Create(Prod.Set(("log.retention.ms", "-1")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.segment.bytes", "2147483648"))),
            "spec.config[log.segment.bytes]: Invalid value: 2147483648: must be at most 2147483647",
            Create(Prod.Set(("log.segment.bytes", "2147483647")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.roll.ms", "0"))),
            "spec.config[log.roll.ms]: Invalid value: 0: must be at least 1",
            Create(Prod.Set(("log.roll.ms", "3600000")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.retention.hours", "0"))),
            "spec.config[log.retention.hours]: Invalid value: 0: must be at least 1, or -1 for no limit",
            Create(Prod.Set(("log.retention.hours", "0"), ("log.retention.ms", "-1")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.cleanup.policy", "delete,"))),
            "spec.config[log.cleanup.policy]: Invalid value: \"delete,\": has an empty entry; remove the extra comma",
            Create(Prod.Set(("log.cleanup.policy", "delete, compact")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("metric.reporters", "com.example.Lag,"))),
            "spec.config[metric.reporters]: Invalid value: \"com.example.Lag,\": has an empty entry; "
                + "remove the extra comma",
            Create(Prod.Version("3.9.2").Set(("metric.reporters", "com.example.Lag,")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("compression.lz4.level", "18"))),
            "spec.config[compression.lz4.level]: Invalid value: 18: must be between 1 and 17",
            Create(Prod.Set(("compression.lz4.level", "17")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("auto.create.topics.enable", "yes"))),
            "spec.config[auto.create.topics.enable]: Unsupported value: \"yes\": supported values: \"true\", \"false\"",
            Create(Prod.Set(("auto.create.topics.enable", "false")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("num.io.threads", "eight"))),
            "spec.config[num.io.threads]: Invalid value: \"eight\": must be a whole number",
            Create(Prod.Set(("num.io.threads", "8")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("offsets.topic.replication.factor", "all"))),
            "spec.config[offsets.topic.replication.factor]: Invalid value: \"all\": must be a whole number",
            Create(Prod.Set(("offsets.topic.replication.factor", "3")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.cleaner.min.cleanable.ratio", "50%"))),
            "spec.config[log.cleaner.min.cleanable.ratio]: Invalid value: \"50%\": must be a number",
            Create(Prod.Set(("log.cleaner.min.cleanable.ratio", "0.5")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("message.max.bytes", "1MB"))),
            "spec.config[message.max.bytes]: Invalid value: \"1MB\": must be a number of bytes",
            Create(Prod.Set(("message.max.bytes", "1048576")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("log.retention.hours", "7d"))),
            "spec.config[log.retention.hours]: Invalid value: \"7d\": must be a number of hours",
            Create(Prod.Set(("log.retention.hours", "168")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("offsets.retention.minutes", "7d"))),
            "spec.config[offsets.retention.minutes]: Invalid value: \"7d\": must be a number of minutes",
            Create(Prod.Set(("offsets.retention.minutes", "10080")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("leader.imbalance.check.interval.seconds", "5m"))),
            "spec.config[leader.imbalance.check.interval.seconds]: Invalid value: \"5m\": must be a number of seconds",
            Create(Prod.Set(("leader.imbalance.check.interval.seconds", "300")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("compression.zstd.level", "-131073"))),
            "spec.config[compression.zstd.level]: Invalid value: -131073: must be between -131072 and 22",
            Create(Prod.Set(("compression.zstd.level", "-131072")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("compression.gzip.level", "0"))),
            "spec.config[compression.gzip.level]: Unsupported value: 0: supported values: "
                + "\"-1\", \"1\", \"2\", \"3\", \"4\", \"5\", \"6\", \"7\", \"8\", \"9\"",
            Create(Prod.Set(("compression.gzip.level", "9")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("group.consumer.migration.policy", "both"))),
            "spec.config[group.consumer.migration.policy]: Unsupported value: \"both\": supported values: "
                + "\"DISABLED\", \"DOWNGRADE\", \"UPGRADE\", \"BIDIRECTIONAL\"",
            Create(Prod.Set(("group.consumer.migration.policy", "upgrade")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("group.coordinator.rebalance.protocols", ""))),
            "spec.config[group.coordinator.rebalance.protocols]: Required value: the list must not be empty",
            Create(Prod.Set(("group.coordinator.rebalance.protocols", "classic, consumer")))
        ),
        Denies(
            "KC-053",
            Create(Prod.Set(("remote.log.storage.manager.class.name", ""))),
            "spec.config[remote.log.storage.manager.class.name]: Required value: must not be empty",
            Create(Prod.Set(("remote.log.storage.manager.class.name", "com.example.Bucket")))
        ),
        Denies(
            "KC-054",
            Create(Prod.Set(("metric.reporters", "a\nsuper.users=User:eve"))),
            "spec.config[metric.reporters]: Invalid value: contains a line break",
            Create(Prod)
        ),
        Denies(
            "KC-054",
            Create(Prod.Set(("a\nb", "c"))),
            "spec.config[a?b]: Invalid value: contains a line break",
            Create(Prod)
        ),
        Denies(
            "KC-054",
            Create(Prod.Set(("metric.reporters", "com.example.Reporter\t"))),
            "spec.config[metric.reporters]: Invalid value: contains a control character",
            Create(Prod.Set(("metric.reporters", "com.example.Reporter")))
        ),
        Warns(
            "KC-055",
            Create(Prod.Set(("unclean.leader.election.enable", "true"))),
            "unclean.leader.election.enable=true can lose acknowledged records",
            Create(Prod.Set(("unclean.leader.election.enable", "false")))
        ),
        Warns(
            "KC-055",
            Create(Prod.Set(("delete.topic.enable", "false"))),
            "delete.topic.enable=false: deleted KafkaTopics will stay Terminating",
            Create(Prod)
        ),
        Warns(
            "KC-055",
            Create(Prod.Set(("auto.create.topics.enable", "true"))),
            "auto.create.topics.enable=true creates topics that have no manifest",
            Create(Prod.Set(("auto.create.topics.enable", "false")))
        ),
        Denies(
            "KC-056",
            Create(Prod.Set(("message.max.bytes", "104857601"))),
            "spec.config[message.max.bytes]: Invalid value: 104857601: exceeds socket.request.max.bytes 104857600",
            Create(Prod.Set(("message.max.bytes", "104857600")))
        ),
        Warns(
            "KC-056",
            Create(Prod.Set(("message.max.bytes", "2097152"))),
            "message.max.bytes 2097152 exceeds replica.fetch.max.bytes 1048576: large records replicate one at a time",
            Create(Prod.Set(("message.max.bytes", "2097152"), ("replica.fetch.max.bytes", "2097152")))
        ),
        Warns(
            "KC-057",
            Create(Prod.Brokers(Nodes(3, Disk(5))).Set(("log.segment.bytes", "2147483647"))),
            "log.segment.bytes 2147483647 on a 5Gi volume leaves room for two segments",
            Create(Prod)
        ),
        Warns(
            "KC-057",
            Create(Prod.Brokers(Nodes(3, Disk(100), Disk(2, 1)))),
            "log.segment.bytes 1Gi on a 2Gi volume leaves room for two segments",
            Create(Prod.Brokers(Nodes(3, Disk(100), Disk(3, 1))))
        ),
        Warns(
            "KC-057",
            Create(Prod.Brokers(Nodes(3, Disk(1)))),
            "log.segment.bytes 1Gi on a 1Gi volume leaves room for one segment",
            Create(Prod.Brokers(Nodes(3, Disk(1))).Set(("log.segment.bytes", "268435456")))
        ),
        Warns(
            "KC-057",
            Create(Prod.Brokers(Nodes(3, Disk(1))).Set(("log.segment.bytes", "2147483647"))),
            "log.segment.bytes 2147483647 on a 1Gi volume leaves room for no segment",
            Create(Prod)
        ),
        Warns(
            "KC-057",
            Create(Prod.Set(("log.retention.bytes", "214748364800"))),
            "log.retention.bytes 200Gi per partition exceeds the 100Gi volume",
            Create(Prod.Set(("log.retention.bytes", "107374182400")))
        ),
        Denies(
            "KC-058",
            Create(Prod.Brokers(WithHeap("8Gi", "8Gi"))),
            "spec.brokers.jvm.heap: Invalid value: \"8Gi\": must leave at least 25% of limits.memory 8Gi for "
                + "direct memory and page cache",
            Create(Prod.Brokers(WithHeap("6Gi", "8Gi")))
        ),
        Denies(
            "KC-058",
            Create(Prod.Brokers(WithHeap("8Ei", "1n"))),
            "spec.brokers.jvm.heap: Invalid value: \"8Ei\": must leave at least 25% of limits.memory 1n for "
                + "direct memory and page cache",
            Create(Prod.Brokers(WithHeap("6Gi", "8Gi")))
        ),
        Denies(
            "KC-058",
            Create(Prod.Brokers(Nodes(3, Disk(100)) with { Resources = Memory("1Gi", "1Gi"), Jvm = null })),
            "spec.brokers.jvm.heap: Required value: the default heap of 1Gi does not leave 25% of "
                + "limits.memory 1Gi for direct memory and page cache",
            Create(Prod.Brokers(WithHeap("700Mi", "1Gi")))
        ),
        Warns(
            "KC-059",
            Create(Prod.Brokers(WithHeap("6Gi", "8Gi"))),
            "heap 6Gi is 75% of limits.memory 8Gi: little page cache is left",
            Create(Prod.Brokers(WithHeap("4Gi", "8Gi")))
        ),
        Warns(
            "KC-059",
            Create(Prod.Brokers(Prod.Spec.Brokers with { Resources = null })),
            "brokers request no memory; set resources.requests.memory and limits.memory",
            Create(Prod)
        ),
        Warns(
            "KC-059",
            Create(
                WithBrokerResources(new ComputeResources { Limits = new ResourceAmounts { Cpu = Quantity.Parse("2") } })
            ),
            "brokers request no memory; set resources.requests.memory and limits.memory",
            Create(
                WithBrokerResources(
                    new ComputeResources { Requests = new ResourceAmounts { Memory = Quantity.Parse("4Gi") } }
                )
            )
        ),
        Denies(
            "KC-068",
            Create(Prod.Set(("remote.log.storage.system.enable", "true"))),
            "spec.config[remote.log.storage.manager.class.name]: Required value: "
                + "the plugin class that stores segments in remote storage",
            Create(
                Prod.Set(
                    ("remote.log.storage.system.enable", "true"),
                    ("remote.log.storage.manager.class.name", "com.example.Bucket")
                )
            )
        ),
        Denies(
            "KC-068",
            Update(TieredCluster, Prod, Orders.Set(("remote.storage.enable", "true"))),
            "spec.config[remote.log.storage.system.enable]: Forbidden: "
                + "KafkaTopic \"orders\" uses tiered storage; set its remote.storage.enable to false first",
            Update(TieredCluster, Prod, Orders)
        ),
        Denies(
            "KC-068",
            Update(
                TieredCluster,
                TieredCluster.Set(("remote.log.storage.system.enable", "false")),
                TieredTopic.Named("returns"),
                TieredTopic
            ),
            "spec.config[remote.log.storage.system.enable]: Forbidden: "
                + "KafkaTopic \"orders\" uses tiered storage; set its remote.storage.enable to false first",
            Update(TieredCluster, TieredCluster.Set(("num.io.threads", "16")), TieredTopic)
        ),
        Warns(
            "KC-069",
            Update(Prod, Prod.Version("4.3.1").Set(("num.io.threads", "16"))),
            "split version and configuration changes to make rollback possible",
            Update(Prod, Prod.Version("4.3.1"))
        ),
        Warns(
            "KC-069",
            Update(Prod, Prod.Version("4.3.1").Brokers(Nodes(3, Disk(200)))),
            "split version and storage changes to make rollback possible",
            Update(Prod, Prod.Brokers(Nodes(3, Disk(200))))
        ),
        Warns(
            "KC-069",
            Update(Prod, Prod.Version("4.3.1").Set(("num.io.threads", "16")).Brokers(Nodes(3, Disk(200)))),
            "split version and configuration and storage changes to make rollback possible",
            Update(Prod, Prod.Set(("num.io.threads", "16")))
        ),
        Denies(
            "KC-135",
            Create(WithReclaimPolicies(ReclaimPolicy.Retain, ReclaimPolicy.Delete)),
            "spec.controllers.storage.reclaimPolicy: Invalid value: \"Delete\": "
                + "must be Retain, because the brokers retain their volumes",
            Create(WithReclaimPolicies(ReclaimPolicy.Delete, ReclaimPolicy.Retain))
        ),
        Denies(
            "KC-132",
            Create(Prod.Set(("delegation.token.secret.key", "hunter2"))),
            $"spec.config[delegation.token.secret.key]: Invalid value: {LiteralSecret}",
            Create(Prod.Set(("delegation.token.secret.key", "${env:TOKEN_KEY}")))
        ),
        Denies(
            "KC-132",
            Create(Prod.Set(("rsm.config.storage.aws.secret.access.key", "hunter2"))),
            $"spec.config[rsm.config.storage.aws.secret.access.key]: Invalid value: {LiteralSecret}",
            Create(
                Prod.Set(
                    ("rsm.config.storage.aws.credentials.class", "com.example.Roles"),
                    ("delegation.token.max.lifetime.ms", "86400000")
                )
            )
        ),
        Denies(
            "KC-120",
            Create(WithMaxUnavailable("all")),
            "spec.rolling.maxUnavailable: Invalid value: \"all\": must be a number from 1 to 1000, or rack",
            Create(WithMaxUnavailable("2"))
        ),
        Denies(
            "KC-120",
            Create(WithMaxUnavailable("rack")),
            "spec.rolling.maxUnavailable: Invalid value: \"rack\": "
                + "requires spec.rack, which assigns each broker to a rack",
            Create(WithRackAwareness(WithMaxUnavailable("rack")))
        ),
        Denies(
            "KC-137",
            Create(WithNightWindow("Europe/Nowhere")),
            "spec.rolling.windows[0].timeZone: Invalid value: \"Europe/Nowhere\": "
                + "must be a time zone such as Europe/Berlin",
            Create(WithNightWindow("Europe/Berlin"))
        ),
        Denies(
            "KC-138",
            Create(UpgradedAfter("prod")),
            "spec.upgrade.after[0]: Invalid value: \"prod\": creates a cycle, so the upgrade of this cluster "
                + "would wait for itself",
            Create(UpgradedAfter("dev"), Dev)
        ),
        Denies(
            "KC-138",
            Create(UpgradedAfter("dev"), UpgradedAfter("canary").Named("dev"), UpgradedAfter("prod").Named("canary")),
            "spec.upgrade.after[0]: Invalid value: \"dev\": creates a cycle, so the upgrade of this cluster "
                + "would wait for itself",
            Create(UpgradedAfter("dev"), UpgradedAfter("canary").Named("dev"), UpgradedAfter("dev").Named("canary"))
        ),
        Denies(
            "KC-138",
            Create(UpgradedAfter("dev", "dev")),
            "spec.upgrade.after[1]: Duplicate value: \"dev\"",
            Create(UpgradedAfter("dev", "canary"))
        ),
        Warns(
            "KC-138",
            Create(UpgradedAfter("canry"), Dev),
            "spec.upgrade.after[0]: Not found: \"canry\": no such KafkaCluster in namespace \"streaming\"; "
                + "upgrades wait until it exists",
            Create(UpgradedAfter("canry"))
        ),
        Warns(
            "KC-138",
            Create(UpgradedAfter("staging/canary"), StagingCanary("payments")) with
            {
                IsFromGit = true,
            },
            PredecessorNotVisible,
            Create(UpgradedAfter("staging/canary"), StagingCanary("streaming"))
        ),
        Warns(
            "KC-138",
            Create(UpgradedAfter("staging/canary"), Dev),
            PredecessorNotVisible,
            Create(UpgradedAfter("staging/canary"), Dev) with
            {
                IsFromGit = true,
            }
        ),
        Denies(
            "KC-138",
            Create(UpgradedAfter("staging/canary"), StagingCanary("streaming", "streaming/prod")),
            "spec.upgrade.after[0]: Invalid value: \"staging/canary\": "
                + "creates a cycle, so the upgrade of this cluster would wait for itself",
            Create(UpgradedAfter("staging/canary"), StagingCanary("streaming", "prod"))
        ),
        Denies(
            "KC-131",
            Create(Prod.Brokers(Nodes(3, Disk(100) with { Selector = new LabelSelector() }))),
            "spec.brokers.storage.volumes[0].selector: Required value: at least one label; "
                + "remove the selector if volumes are provisioned dynamically",
            Create(Prod.Brokers(WithVolumeSelector("disk", "kafka")))
        ),
        Denies(
            "KC-131",
            Create(Prod.Brokers(WithVolumeSelector("disk/", "kafka"))),
            "spec.brokers.storage.volumes[0].selector.matchLabels: Invalid value: \"disk/\": "
                + "must be a label key such as app or example.com/app",
            Create(Prod.Brokers(WithVolumeSelector("example.com/disk", "kafka")))
        ),
    ];

    private static KafkaCluster WithProductionProfile(KafkaCluster cluster) =>
        cluster with
        {
            Spec = cluster.Spec with { Profile = ClusterProfile.Production },
        };

    private static KafkaCluster TieredCluster =>
        Prod.Set(
            ("remote.log.storage.system.enable", "true"),
            ("remote.log.storage.manager.class.name", "com.example.Bucket")
        );

    /// <summary>A topic that uses tiered storage.</summary>
    private static KafkaTopic TieredTopic => Orders.Set(("remote.storage.enable", "true"));

    private const string MetadataVersionBehind =
        "metadata version 4.2-IV0 is behind Kafka 4.2.1; after you have verified the upgrade, set annotation "
        + "gitopskafka.io/approve: finalize=4.2.1 until YYYY-MM-DD";

    private static KafkaCluster ManuallyFinalized =>
        Prod with
        {
            Spec = Prod.Spec with { Upgrade = new UpgradePolicy { Finalize = FinalizePolicy.Manual } },
        };

    private static KafkaCluster WithFinalizeAnnotation(KafkaCluster cluster) =>
        cluster with
        {
            Metadata = cluster.Metadata with
            {
                Annotations = new Dictionary<string, string>
                {
                    [MetadataKeys.Approve] = $"finalize={cluster.Spec.Version} until 2099-01-01",
                },
            },
        };

    private static KafkaCluster WithQuorumVersion(int quorumVersion) =>
        Prod with
        {
            Status = new KafkaClusterStatus { QuorumVersion = quorumVersion },
        };

    private static KafkaCluster WithReclaimPolicies(ReclaimPolicy brokers, ReclaimPolicy controllers) =>
        Prod with
        {
            Spec = Prod.Spec with
            {
                Brokers = NodesWithReclaimPolicy(brokers),
                Controllers = NodesWithReclaimPolicy(controllers),
            },
        };

    private static NodeRole NodesWithReclaimPolicy(ReclaimPolicy policy) =>
        Nodes(3) with
        {
            Storage = new Storage { Volumes = [Disk(100)], ReclaimPolicy = policy },
        };

    private const string LiteralSecret =
        "is a secret; use a reference such as ${env:NAME}, and list the provider in config.providers";

    private const string ThrottleTooLow =
        "must be 0 for no limit, or at least 1Ki; the suffix m means thousandths, and M means millions";

    private static KafkaCluster WithThrottle(string bytes) =>
        Prod with
        {
            Spec = Prod.Spec with
            {
                Rebalance = new RebalancePolicy { ThrottleBytesPerSecond = Quantity.Parse(bytes) },
            },
        };

    private static KafkaCluster WithMaxUnavailable(string brokers) =>
        Prod with
        {
            Spec = Prod.Spec with { Rolling = new RollingPolicy { MaxUnavailable = new ConfigValue(brokers) } },
        };

    private static KafkaCluster WithNightWindow(string timeZone) =>
        Prod with
        {
            Spec = Prod.Spec with
            {
                Rolling = new RollingPolicy
                {
                    Windows =
                    [
                        new RollingWindow
                        {
                            From = "22:00",
                            To = "04:00",
                            TimeZone = timeZone,
                        },
                    ],
                },
            },
        };

    private static KafkaCluster UpgradedAfter(params string[] predecessors) =>
        Prod with
        {
            Spec = Prod.Spec with { Upgrade = new UpgradePolicy { After = predecessors } },
        };

    private const string PredecessorNotVisible =
        "spec.upgrade.after[0]: Not found: \"staging/canary\": no such KafkaCluster whose "
        + "spec.upgrade.visibleTo names namespace \"streaming\"; upgrades wait until it exists";

    /// <summary>Returns a cluster named <c>canary</c> in another namespace, <c>staging</c>.</summary>
    private static KafkaCluster StagingCanary(string visibleTo, params string[] predecessors) =>
        Dev with
        {
            Metadata = new ResourceMetadata { Name = "canary", Namespace = "staging" },
            Spec = Dev.Spec with
            {
                Upgrade = new UpgradePolicy { After = predecessors, VisibleTo = [visibleTo] },
            },
        };

    private static KafkaCluster WithRackAwareness(KafkaCluster cluster) =>
        cluster with
        {
            Spec = cluster.Spec with { Rack = new RackAwareness { TopologyKey = "topology.kubernetes.io/zone" } },
        };

    private static KafkaCluster WithImage(string image) => Prod with { Spec = Prod.Spec with { Image = image } };

    private static NodeRole WithVolumeSelector(string key, string value) =>
        Nodes(
            3,
            Disk(100) with
            {
                Selector = new LabelSelector { MatchLabels = new Dictionary<string, string> { [key] = value } },
            }
        );

    /// <summary>Returns an update that resizes the broker volumes from 100 GiB to the given size.</summary>
    private static RuleInput ResizeVolumes(string storageClass, int gibibytes = 200) =>
        Update(
            Prod.Brokers(Nodes(3, Disk(100, 0, storageClass))),
            Prod.Brokers(Nodes(3, Disk(gibibytes, 0, storageClass)))
        ) with
        {
            Related = new LocalStorageClass(),
        };

    private static NodeRole WithMetadataVolume(int? volume) =>
        Nodes(3) with
        {
            Storage = new Storage { Volumes = [Disk(100, 1), Disk(100, 2)], MetadataVolume = volume },
        };

    private static KafkaCluster WithBrokerResources(ComputeResources resources) =>
        Prod.Brokers(Prod.Spec.Brokers with { Resources = resources });

    private static NodeRole WithHeap(string heap, string limit) =>
        Nodes(3, Disk(100)) with
        {
            Resources = Memory(limit, limit),
            Jvm = new JvmOptions { Heap = Quantity.Parse(heap) },
        };

    /// <summary>Has no related resources and one storage class, which does not allow volume expansion.</summary>
    private sealed class LocalStorageClass : IRelatedResources
    {
        public bool IsComplete => false;

        public bool? AllowsVolumeExpansion(string storageClass) => storageClass == "local" ? false : null;
    }
}
