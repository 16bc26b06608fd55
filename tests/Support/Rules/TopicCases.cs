using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class TopicCases
{
    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KT-01",
            Create(Orders.WithTopicName("orders/eu")),
            "spec.topicName: Invalid value: \"orders/eu\": must match [a-zA-Z0-9._-]{1,249}",
            Create(Orders.WithTopicName("Orders_EU-1"))
        ),
        Denies(
            "KT-01",
            Create(Orders.WithTopicName("..")),
            "spec.topicName: Invalid value: \"..\": must not be \".\" or \"..\"",
            Create(Orders.WithTopicName("..."))
        ),
        Denies(
            "KT-01",
            Create(Orders.WithTopicName(new string('a', 250))),
            $"spec.topicName: Invalid value: \"{new string('a', 128)}…\": must match [a-zA-Z0-9._-]{{1,249}}",
            Create(Orders.WithTopicName(new string('a', 249)))
        ),
        Denies(
            "KT-02",
            Create(Orders.WithTopicName("a.b"), Prod, Orders.Named("other").WithTopicName("a_b")),
            "spec.topicName: Invalid value: \"a.b\": collides with topic \"a_b\" in metric names",
            Create(Orders.WithTopicName("a.b"), Prod, Orders.WithTopicName("a_b"))
        ),
        Warns(
            "KT-03",
            Create(Orders.WithTopicName("a.b_c")),
            "topic name \"a.b_c\" mixes \".\" and \"_\", so its metric names may collide with those of another topic",
            Create(Orders.WithTopicName("a.b.c"))
        ),
        Denies(
            "KT-04",
            Create(Orders.WithTopicName("__consumer_offsets")),
            "spec.topicName: Forbidden: is an internal Kafka topic, which cannot be managed",
            Create(Orders.WithTopicName("__mine"))
        ),
        Denies(
            "KT-04",
            Create(Orders.WithTopicName("__gitopskafka_canary")),
            "spec.topicName: Forbidden: is an internal Kafka topic, which cannot be managed",
            Create(Orders.WithTopicName("__canary"))
        ),
        Denies(
            "KT-05",
            Update(Orders, Orders.WithTopicName("payments")),
            "spec.topicName: Forbidden: is immutable; create a new KafkaTopic",
            Update(Orders, Orders.WithTopicName("orders"))
        ),
        Denies(
            "KT-06",
            Create(Orders.WithTopicName("orders"), Prod, Orders.Named("orders-v1").WithTopicName("orders")),
            "spec.topicName: Duplicate value: \"orders\": managed by streaming/orders-v1",
            Create(Orders, Prod, Orders.Named("orders-v1"))
        ),
        Denies(
            "KT-06",
            Create(Orders, Prod, Orders.Named("shop").WithTopicName("orders")),
            "metadata.name: Duplicate value: \"orders\": managed by streaming/shop",
            Create(Orders, Prod, Orders.Named("shop").WithTopicName("orders").InCluster("dev"))
        ),
        Denies(
            "KT-07",
            Create(Orders.Partitions(0)),
            "spec.partitions: Invalid value: 0: must be at least 1",
            Create(Orders.Partitions(1))
        ),
        Denies(
            "KT-08",
            Update(Orders, Orders.Partitions(6)),
            "spec.partitions: Invalid value: 6: cannot decrease from 12",
            Update(Orders, Orders.Partitions(12))
        ),
        Denies(
            "KT-08",
            Update(Orders with { Status = new KafkaTopicStatus { Partitions = 24 } }, Orders.Partitions(18)),
            "spec.partitions: Invalid value: 18: cannot decrease from 24",
            Update(Orders, Orders.Partitions(24))
        ),
        Warns(
            "KT-08",
            Update(Orders with { Status = new KafkaTopicStatus { Partitions = 24 } }, Orders),
            "spec.partitions: Invalid value: 12: cannot decrease from 24",
            Update(Orders, Orders)
        ),
        Warns(
            "KT-09",
            Update(Compacted, Compacted.Partitions(24)),
            "adding partitions to a compacted topic changes the mapping of keys to partitions",
            Update(Orders, Orders.Partitions(24))
        ),
        Warns(
            "KT-09",
            Update(Orders, Orders.Partitions(13), CompactingCluster),
            "adding partitions to a compacted topic changes the mapping of keys to partitions",
            Update(Compacted, Compacted)
        ),
        Warns(
            "KT-10",
            Create(Orders.Partitions(5000), Prod),
            "5000 partitions on 3 brokers exceed the recommended maximum of 200 per broker for one topic",
            Create(Orders.Partitions(600), Prod)
        ),
        Warns(
            "KT-10",
            Create(Orders.Partitions(1001)),
            "1001 partitions exceed the recommended maximum of 1000 per topic",
            Create(Orders.Partitions(1000))
        ),
        Denies(
            "KT-08",
            Update(Existing, Orders.Partitions(6)),
            "spec.partitions: Invalid value: 6: cannot decrease from 12",
            Update(Existing, Orders)
        ),
        Denies(
            "KT-08",
            Update(Orders, Orders.Partitions(11)),
            "spec.partitions: Invalid value: 11: cannot decrease from 12",
            Update(Orders, Defaulted)
        ),
        Denies(
            "KT-08",
            Update(Existing, Orders.Partitions(1)),
            "spec.partitions: Invalid value: 1: cannot decrease from 12",
            Update(Defaulted, Orders.Partitions(1))
        ),
        Warns(
            "KT-09",
            Update(Existing, Orders.Partitions(13), CompactingCluster),
            "adding partitions to a compacted topic changes the mapping of keys to partitions",
            Update(Existing, Orders, CompactingCluster)
        ),
        Denies(
            "KT-12",
            Create(Defaulted.Set(("min.insync.replicas", "4")), Prod),
            "spec.config[min.insync.replicas]: Invalid value: 4: must not exceed replicationFactor 3 (the "
                + "cluster's default.replication.factor), because Kafka would wait for every replica and any "
                + "broker restart would block producers that use acks=all",
            Create(Defaulted.Set(("min.insync.replicas", "4")))
        ),
        Denies(
            "KT-12",
            Update(Existing, Defaulted.Set(("min.insync.replicas", "6")), Prod),
            "spec.config[min.insync.replicas]: Invalid value: 6: must not exceed replicationFactor 5 (of the "
                + "existing topic), because Kafka would wait for every replica and any broker restart would block "
                + "producers that use acks=all",
            Update(Existing, Defaulted.Set(("min.insync.replicas", "4")), Prod)
        ),
        Warns(
            "KT-13",
            Create(Defaulted, Prod.Set(("default.replication.factor", "1"))),
            "replicationFactor 1 (the cluster's default.replication.factor) in a cluster of 3 brokers risks "
                + "data loss if one broker fails",
            Create(Defaulted, Prod)
        ),
        Denies(
            "SR-03",
            Create(RegistrySamples.Shop, Prod.Set(("num.partitions", "6")), SchemaStore),
            "spec.topic: Invalid value: \"_schemas\": must have 1 partition, not 6 (the cluster's num.partitions)",
            Create(RegistrySamples.Shop, Prod, SchemaStore)
        ),
        Denies(
            "KT-11",
            Create(Orders.InCluster("dev"), Dev),
            "spec.replicationFactor: Invalid value: 3: cluster \"dev\" has 1 broker",
            Create(Orders, Prod)
        ),
        Denies(
            "KT-12",
            Create(Orders.WithReplicationFactor(0)),
            "spec.replicationFactor: Invalid value: 0: must be between 1 and 32767",
            Create(Orders.WithReplicationFactor(32_767))
        ),
        Denies(
            "KT-12",
            Create(Orders.WithReplicationFactor(2).Set(("min.insync.replicas", "3"))),
            "spec.config[min.insync.replicas]: Invalid value: 3: must not exceed replicationFactor 2, "
                + "because Kafka would wait for every replica and any broker restart would block producers "
                + "that use acks=all",
            Create(Orders.WithReplicationFactor(2).Set(("min.insync.replicas", "2")))
        ),
        Warns(
            "KT-13",
            Create(Orders.Set(("min.insync.replicas", "3"))),
            "min.insync.replicas 3 equals replicationFactor 3, so any broker restart blocks producers "
                + "that use acks=all",
            Create(Orders.WithReplicationFactor(1).Set(("min.insync.replicas", "1")))
        ),
        Warns(
            "KT-13",
            Create(Orders.WithReplicationFactor(2), Prod),
            "min.insync.replicas 2 equals replicationFactor 2, so any broker restart blocks producers "
                + "that use acks=all",
            Create(Orders.WithReplicationFactor(2).Set(("min.insync.replicas", "1")), Prod)
        ),
        Warns(
            "KT-13",
            Create(Orders.WithReplicationFactor(1), Prod),
            "replicationFactor 1 in a cluster of 3 brokers risks data loss if one broker fails",
            Create(Orders.InCluster("dev").WithReplicationFactor(1), Dev)
        ),
        Denies(
            "KT-15",
            Create(Orders.Set(("cleanup.policy", "compaction"))),
            "spec.config[cleanup.policy]: Unsupported value: \"compaction\": supported values: \"compact\", \"delete\"",
            Create(Orders.Set(("cleanup.policy", "compact, delete")))
        ),
        Denies(
            "KT-15",
            Create(Orders.Set(("cleanup.policy", "delete,"))),
            "spec.config[cleanup.policy]: Invalid value: \"delete,\": has an empty entry; remove the extra comma",
            Create(Orders.Set(("cleanup.policy", "")))
        ),
        Denies(
            "KT-15",
            Create(Orders.Set(("cleanup.policy", "delete,delete")), Prod),
            "spec.config[cleanup.policy]: Invalid value: \"delete,delete\": \"delete\" is listed more than once",
            Create(Orders.Set(("cleanup.policy", "delete,delete")), Prod.Version("3.9.2"))
        ),
        Warns(
            "KT-16",
            Create(Compacted.Set(("retention.ms", "604800000"))),
            "retention.ms has no effect with cleanup.policy=compact",
            Create(Orders.Set(("cleanup.policy", "compact,delete"), ("retention.ms", "604800000")))
        ),
        Warns(
            "KT-16",
            Create(Compacted.Set(("retention.bytes", "1073741824"))),
            "retention.bytes has no effect with cleanup.policy=compact",
            Create(Compacted.Set(("retention.bytes", "-1")))
        ),
        Denies(
            "KT-17",
            Create(Orders.Set(("retention.ms", "7d"))),
            "spec.config[retention.ms]: Invalid value: \"7d\": must be a number of milliseconds",
            Create(Orders.Set(("retention.ms", "-1")))
        ),
        Denies(
            "KT-17",
            Create(Orders.Set(("segment.bytes", "1000")), Prod),
            "spec.config[segment.bytes]: Invalid value: 1000: must be at least 1048576",
            Create(Orders.Set(("segment.bytes", "1000")))
        ),
        Denies(
            "KT-17",
            Create(Orders.Set(("min.cleanable.dirty.ratio", "1.5"))),
            "spec.config[min.cleanable.dirty.ratio]: Invalid value: \"1.5\": must be between 0 and 1",
            Create(Orders.Set(("min.cleanable.dirty.ratio", "0.1")))
        ),
        Denies(
            "KT-17",
            Create(Orders.Set(("compression.type", "a\nb"))),
            "spec.config[compression.type]: Invalid value: contains a line break or control character",
            Create(Orders)
        ),
        Warns(
            "KT-18",
            Create(Orders.Set(("retention.ms", "3600000"))),
            "records can outlive retention.ms, because a segment stays open for up to segment.ms 7d",
            Create(Orders.Set(("retention.ms", "3600000"), ("segment.ms", "600000")))
        ),
        Warns(
            "KT-18",
            Create(Orders.Set(("retention.ms", "3600000")), Prod.Set(("log.roll.hours", "2"))),
            "records can outlive retention.ms, because a segment stays open for up to segment.ms 2h",
            Create(Orders.Set(("retention.ms", "3600000")), Prod.Set(("log.roll.ms", "60000")))
        ),
        Warns(
            "KT-18",
            Create(Orders.Set(("retention.bytes", "1000000"))),
            "a partition can exceed retention.bytes, because a segment grows up to segment.bytes 1Gi",
            Create(Orders.Set(("retention.bytes", "2147483648")))
        ),
        Warns(
            "KT-18",
            Create(Orders.Set(("retention.bytes", "1500000000")), Prod.Set(("log.segment.bytes", "2147483647"))),
            "a partition can exceed retention.bytes, because a segment grows up to segment.bytes 2147483647",
            Create(
                Orders.Set(("retention.bytes", "1500000000"), ("segment.bytes", "1500000000")),
                Prod.Set(("log.segment.bytes", "2147483647"))
            )
        ),
        Warns(
            "KT-18",
            Create(Orders.Set(("retention.ms", "0"))),
            "records can outlive retention.ms, because a segment stays open for up to segment.ms 7d",
            Create(Compacted.Set(("retention.ms", "0")))
        ),
        Denies(
            "KT-19",
            Create(Orders.Set(("max.message.bytes", "104857601")), Prod),
            "spec.config[max.message.bytes]: Invalid value: 104857601: "
                + "exceeds socket.request.max.bytes 104857600 of cluster \"prod\"",
            Create(Orders.Set(("max.message.bytes", "104857600")), Prod)
        ),
        Warns(
            "KT-19",
            Create(Orders.Set(("max.message.bytes", "2097152")), Prod),
            "max.message.bytes 2097152 exceeds replica.fetch.max.bytes 1048576 of cluster \"prod\", so large "
                + "records replicate one at a time",
            Create(Orders.Set(("max.message.bytes", "4194304")), Prod.Set(("replica.fetch.max.bytes", "4194304")))
        ),
        Warns(
            "KT-20",
            Create(Orders.Set(("max.message.bytes", "2097152"))),
            "max.message.bytes exceeds the default consumer fetch size, so consumers read large records one at a time",
            Create(Orders.Set(("max.message.bytes", "1048588")))
        ),
        Denies(
            "KT-21",
            Create(Orders.Set(("leader.replication.throttled.replicas", "*"))),
            "spec.config[leader.replication.throttled.replicas]: Forbidden: managed by GitOpsKafka; remove it",
            Create(Orders)
        ),
        Denies(
            "KT-21",
            Create(Orders.Set(("retention.m", "1"))),
            "spec.config[retention.m]: Forbidden: unknown topic setting; did you mean \"retention.ms\"?",
            Create(Orders.Set(("retention.ms", "604800000")))
        ),
        Denies(
            "KT-21",
            Create(Orders.Set(("message.format.version", "3.0")), Prod),
            "spec.config[message.format.version]: Forbidden: removed in Kafka 4.0",
            Create(Orders.Set(("message.format.version", "3.0")), Prod.Version("3.9.2"))
        ),
        Denies(
            "KT-21",
            Create(Orders.Set(("message.timestamp.difference.max.ms", "1000")), Prod),
            "spec.config[message.timestamp.difference.max.ms]: Forbidden: removed in Kafka 4.0",
            Create(Orders.Set(("message.timestamp.difference.max.ms", "1000")))
        ),
        Denies(
            "KT-21",
            Create(Orders.Set(("owner", "payments")), Prod),
            "spec.config[owner]: Forbidden: unknown topic setting for Kafka 4.2",
            Create(Orders, Prod)
        ),
        Denies(
            "KT-22",
            Create(Compacted.Set(("remote.storage.enable", "true"))),
            "spec.config[remote.storage.enable]: Forbidden: not supported with cleanup.policy=compact",
            Create(TieredTopic)
        ),
        Denies(
            "KT-22",
            Create(TieredTopic.Set(("local.retention.ms", "1000000000"), ("retention.ms", "604800000"))),
            "spec.config[local.retention.ms]: Invalid value: 1000000000: must not exceed retention.ms 604800000",
            Create(TieredTopic.Set(("local.retention.ms", "-2")))
        ),
        Denies(
            "KT-22",
            Create(TieredTopic.Set(("local.retention.ms", "1000000000")), TieredCluster),
            "spec.config[local.retention.ms]: Invalid value: 1000000000: must not exceed retention.ms 604800000",
            Create(TieredTopic.Set(("local.retention.ms", "1000000000")))
        ),
        Denies(
            "KT-22",
            Create(TieredTopic.Set(("local.retention.ms", "-1"), ("retention.ms", "604800000"))),
            "spec.config[local.retention.ms]: Invalid value: -1: is unlimited, but retention.ms is "
                + "604800000; use -2 to inherit that limit",
            Create(TieredTopic.Set(("local.retention.ms", "-1"), ("retention.ms", "-1")))
        ),
        Denies(
            "KT-22",
            Create(TieredTopic.Set(("local.retention.bytes", "1073741825"), ("retention.bytes", "1073741824"))),
            "spec.config[local.retention.bytes]: Invalid value: 1073741825: must not exceed retention.bytes 1073741824",
            Create(TieredTopic.Set(("local.retention.bytes", "1073741824"), ("retention.bytes", "1073741824")))
        ),
        Denies(
            "KT-22",
            Create(
                TieredTopic.Set(("local.retention.bytes", "1073741824")),
                TieredCluster.Set(("log.retention.bytes", "1000000000"))
            ),
            "spec.config[local.retention.bytes]: Invalid value: 1073741824: must not exceed retention.bytes 1000000000",
            Create(TieredTopic.Set(("local.retention.bytes", "1073741824")), TieredCluster)
        ),
        Denies(
            "KT-22",
            Create(TieredTopic, Prod),
            "spec.config[remote.storage.enable]: Forbidden: tiered storage is disabled in cluster \"prod\"; "
                + "first set remote.log.storage.system.enable: true in the cluster",
            Create(TieredTopic, TieredCluster)
        ),
        Denies(
            "KT-22",
            Update(TieredTopic, Orders),
            "spec.config[remote.storage.enable]: Forbidden: can be disabled only with "
                + "remote.log.delete.on.disable=true, which deletes the remote data",
            Update(TieredTopic, Orders.Set(("remote.log.delete.on.disable", "true")))
        ),
        Warns(
            "KT-23",
            Create(Orders.Set(("unclean.leader.election.enable", "TRUE"))),
            "unclean.leader.election.enable=true can lose acknowledged records",
            Create(Orders)
        ),
        Denies(
            "KT-24",
            Delete(Orders.Protected()),
            "spec.deletionProtection: Forbidden: topic \"orders\" is protected; set deletionProtection: false first",
            Delete(Orders)
        ),
        Warns(
            "KT-25",
            Update(Orders, Compacted),
            "enabling compaction makes Kafka reject records without a key",
            Update(Compacted, Compacted)
        ),
        Warns(
            "KT-25",
            Update(Orders.Set(("cleanup.policy", "delete")), Orders, CompactingCluster),
            "enabling compaction makes Kafka reject records without a key",
            Update(Orders, Orders, CompactingCluster)
        ),
        Warns(
            "KT-26",
            Update(Orders.Set(("retention.ms", "1000000000")), Orders.Set(("retention.ms", "400000000"))),
            "about 60% of stored data becomes eligible for deletion",
            Update(Orders.Set(("retention.ms", "1000000000")), Orders.Set(("retention.ms", "500000000")))
        ),
        Warns(
            "KT-26",
            Update(Orders.Set(("retention.ms", "-1")), Orders),
            "retention.ms was unlimited, so all data beyond 7d becomes eligible for deletion",
            Update(Orders, Orders.Set(("retention.ms", "-1")))
        ),
        Warns(
            "KT-26",
            Update(Compacted, Orders),
            "retention.ms was unlimited, so all data beyond 7d becomes eligible for deletion",
            Update(Compacted, Orders.Set(("retention.ms", "-1")))
        ),
        Warns(
            "KT-26",
            Update(
                Orders.Set(("retention.bytes", "10737418240")),
                Orders,
                Prod.Set(("log.retention.bytes", "1073741824"))
            ),
            "about 90% of stored data becomes eligible for deletion",
            Update(Orders.Set(("retention.bytes", "10737418240")), Orders, Prod)
        ),
        Warns(
            "KT-26",
            Update(Orders.Set(("retention.bytes", "10737418240")), Orders.Set(("retention.bytes", "4294967296"))),
            "about 60% of stored data becomes eligible for deletion",
            Update(Compacted.Set(("retention.bytes", "10737418240")), Compacted.Set(("retention.bytes", "4294967296")))
        ),
        Warns(
            "KT-26",
            Update(Orders, Orders.Set(("retention.bytes", "1073741824"))),
            "retention.bytes was unlimited, so all data beyond 1Gi becomes eligible for deletion",
            Update(Orders.Set(("retention.bytes", "1073741824")), Orders)
        ),
        Denies(
            "KT-27",
            Create(
                Orders with
                {
                    Spec = Orders.Spec with { Config = new Dictionary<string, ConfigValue> { ["x"] = null! } },
                }
            ),
            "spec.config[x]: Invalid value: \"null\": must be a string, number or boolean",
            Create(Orders)
        ),
    ];

    private static KafkaCluster TieredCluster =>
        Prod.Set(
            ("remote.log.storage.system.enable", "true"),
            ("remote.log.storage.manager.class.name", "com.example.Bucket")
        );

    private static KafkaCluster CompactingCluster => Prod.Set(("log.cleanup.policy", "compact"));

    private static KafkaTopic Compacted => Orders.Set(("cleanup.policy", "compact"));

    private static KafkaTopic TieredTopic => Orders.Set(("remote.storage.enable", "true"));

    private static KafkaTopic Defaulted => Orders.Partitions(null).WithReplicationFactor(null);

    private static KafkaTopic SchemaStore => Defaulted.WithTopicName("_schemas").Set(("cleanup.policy", "compact"));

    private static KafkaTopic Existing =>
        Defaulted with
        {
            Status = new KafkaTopicStatus { Partitions = 12, ReplicationFactor = 5 },
        };
}
