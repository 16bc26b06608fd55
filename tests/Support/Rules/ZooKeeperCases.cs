using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ZooKeeperCases
{
    public static readonly KafkaCluster ZooKeeperCluster = Prod with
    {
        Spec = Prod.Spec with { Version = "3.9.2", Controllers = null, Zookeeper = Servers(3) },
    };

    private static readonly KafkaCluster KRaftCluster = Prod.Version("3.9.2");

    public static IEnumerable<RuleCase> All { get; } =
    [
        Warns(
            "GEN-10",
            Create(KRaftCluster.Set(("log.message.downconversion.enable", "false"))),
            "spec.config[log.message.downconversion.enable]: is removed in Kafka 4.0; remove it before you upgrade",
            Create(ZooKeeperCluster.Set(("log.message.downconversion.enable", "false")))
        ),
        Denies(
            "KC-001",
            Create(With(Servers(2))),
            "spec.zookeeper.replicas: Invalid value: 2: must be odd (1, 3, 5): two voters tolerate no failure",
            Create(ZooKeeperCluster)
        ),
        Warns(
            "KC-001",
            Create(With(Servers(4))),
            "spec.zookeeper.replicas: Invalid value: 4: must be odd (1, 3, 5): "
                + "4 voters tolerate no more failures than 3",
            Create(With(Servers(5)))
        ),
        Warns(
            "KC-002",
            Create(With(Servers(1))),
            "one ZooKeeper server: losing its volume loses the cluster metadata",
            Create(ZooKeeperCluster)
        ),
        Denies(
            "KC-003",
            Create(With(Servers(0))),
            "spec.zookeeper.replicas: Required value: at least one ZooKeeper server",
            Create(ZooKeeperCluster)
        ),
        Warns(
            "KC-005",
            Create(Dev.Brokers(5)),
            "combined roles are for development; use separate controllers",
            Create(ZooKeeperCluster.Brokers(5))
        ),
        Denies(
            "KC-008",
            Update(Dev.EphemeralBrokers(3), Dev.EphemeralBrokers(1)),
            "spec.brokers.replicas: Invalid value: 1: cannot change from 3: without persistent storage, "
                + "combined nodes can be scaled only if there are at least three before and after",
            Update(ZooKeeperCluster.EphemeralBrokers(3), ZooKeeperCluster.EphemeralBrokers(1))
        ),
        Denies(
            "KC-034",
            Create(With(Servers(1) with { Storage = null })),
            "spec.zookeeper.storage: Forbidden: ephemeral storage loses the metadata log; "
                + "add volumes, or allow it in spec.exceptions",
            Create(With(Servers(1)))
        ),
        Denies(
            "KC-027",
            Update(ZooKeeperCluster, With(Servers(3, Disk(5)))),
            "spec.zookeeper.storage.volumes[0].size: Forbidden: cannot shrink from 10Gi to 5Gi; revert the change",
            Update(ZooKeeperCluster, With(Servers(3, Disk(20))))
        ),
        Denies(
            "KC-110",
            Create(ZooKeeperCluster.Version("4.2.1")),
            "spec.zookeeper: Forbidden: Kafka 4.2.1 does not support ZooKeeper; "
                + "remove this field, or use a version before 4.0",
            Create(ZooKeeperCluster)
        ),
        Denies(
            "KC-110",
            Update(ZooKeeperCluster, ZooKeeperCluster.Version("4.3.1")),
            "spec.zookeeper: Forbidden: Kafka 4.3.1 does not support ZooKeeper; "
                + "remove this field, or use a version before 4.0",
            Update(ZooKeeperCluster, ZooKeeperCluster)
        ),
        Denies(
            "KC-111",
            Create(ZooKeeperCluster with { Spec = ZooKeeperCluster.Spec with { Controllers = Nodes(3, Disk(10)) } }),
            "spec.zookeeper: Forbidden: cannot be combined with spec.controllers, which selects KRaft; "
                + "remove one of them",
            Create(KRaftCluster)
        ),
        Denies(
            "KC-112",
            Update(ZooKeeperCluster, ZooKeeperCluster with { Spec = ZooKeeperCluster.Spec with { Zookeeper = null } }),
            "spec.zookeeper: Forbidden: can be removed only for a migration, which needs spec.controllers with "
                + "storage and a Kafka version before 4.0",
            Update(ZooKeeperCluster, KRaftCluster)
        ),
        Denies(
            "KC-112",
            Update(ZooKeeperCluster with { Spec = ZooKeeperCluster.Spec with { Zookeeper = null } }, ZooKeeperCluster),
            "spec.zookeeper: Forbidden: can be added only to roll back a migration that is not finalized; "
                + "create a new cluster and move the data",
            Update(ZooKeeperCluster, ZooKeeperCluster.Brokers(5))
        ),
        Denies(
            "KC-113",
            Update(ZooKeeperCluster, With(Servers(5))),
            "spec.zookeeper.replicas: Invalid value: 5: cannot change from 3: "
                + "servers of a running ensemble cannot be added or removed yet",
            Update(ZooKeeperCluster, ZooKeeperCluster)
        ),
        Denies(
            "KC-114",
            Create(With(Set("dataDir", "/tmp"))),
            "spec.zookeeper.config[dataDir]: Forbidden: managed by the operator; remove it",
            Create(With(Set("tickTime", "3000")))
        ),
        Denies(
            "KC-114",
            Create(With(Set("server.4", "x:2888:3888"))),
            "spec.zookeeper.config[server.4]: Forbidden: managed by the operator; remove it",
            Create(With(Set("autopurge.snapRetainCount", "10")))
        ),
        Denies(
            "KC-114",
            Create(With(Set("tickTime", "2000\nserver.4=x"))),
            "spec.zookeeper.config[tickTime]: Invalid value: contains a line break or control character",
            Create(With(Set("tickTime", "2000")))
        ),
        Denies(
            "KC-033",
            Create(
                ZooKeeperCluster.Brokers(
                    ZooKeeperCluster.Spec.Brokers with
                    {
                        Storage = ZooKeeperCluster.Spec.Brokers.Storage! with { MetadataVolume = 0 },
                    }
                )
            ),
            "spec.brokers.storage.metadataVolume: Forbidden: the metadata is stored in ZooKeeper; remove this field",
            Create(ZooKeeperCluster)
        ),
        Denies(
            "KC-032",
            Update(ZooKeeperCluster, With(Servers(3, Disk(10, 1)))),
            "spec.zookeeper.storage.volumes: Forbidden: volume 0 cannot be removed from a running ensemble; keep it",
            Update(ZooKeeperCluster, ZooKeeperCluster.Brokers(Nodes(3, Disk(100, 1))))
        ),
        // ZooKeeper servers default to a smaller heap than brokers with the same memory limit.
        Denies(
            "KC-058",
            Create(WithEqualMemory("1Gi")),
            "spec.brokers.jvm.heap: Required value: the default heap of 1Gi does not leave 25% of "
                + "limits.memory 1Gi for direct memory and page cache",
            Create(WithEqualMemory("2Gi"))
        ),
        Denies(
            "KC-058",
            Create(With(Servers(3) with { Resources = Memory("600Mi", "600Mi") })),
            "spec.zookeeper.jvm.heap: Required value: the default heap of 512Mi does not leave 25% of "
                + "limits.memory 600Mi for direct memory and page cache",
            Create(ZooKeeperCluster)
        ),
        Warns(
            "KC-115",
            Create(ZooKeeperCluster with { Spec = ZooKeeperCluster.Spec with { InternalTls = true } }),
            "internalTls does not cover ZooKeeper: brokers connect to it in clear text",
            Create(ZooKeeperCluster)
        ),
        Denies(
            "KC-116",
            Create(With(Servers(3, Disk(10), Disk(10, id: 1)))),
            "spec.zookeeper.storage.volumes: Invalid value: 2 volumes: must have exactly one volume",
            Create(ZooKeeperCluster)
        ),
    ];

    private static KafkaCluster With(ZooKeeperNodes servers) =>
        ZooKeeperCluster with
        {
            Spec = ZooKeeperCluster.Spec with { Zookeeper = servers },
        };

    private static KafkaCluster WithEqualMemory(string memory)
    {
        var servers = Servers(3) with { Resources = Memory(memory, memory), Jvm = null };
        return With(servers)
            .Brokers(
                new NodeRole
                {
                    Replicas = servers.Replicas,
                    Storage = servers.Storage,
                    Resources = servers.Resources,
                }
            );
    }

    private static ZooKeeperNodes Set(string name, string value) => Servers(3) with { Config = Config((name, value)) };

    private static ZooKeeperNodes Servers(int replicas, params Volume[] volumes) =>
        new()
        {
            Replicas = replicas,
            Storage = new Storage { Volumes = volumes.Length == 0 ? [Disk(10)] : volumes },
            Resources = Memory("1Gi", "1Gi"),
        };
}
