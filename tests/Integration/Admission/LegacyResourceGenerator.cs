using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// Generates random resources that satisfy the CRDs but mostly violate rules, as if they had been created before the
/// rules existed. <see cref="Cel.PolicyTests"/> covers the resources that violate the CRDs.
/// </summary>
internal sealed class LegacyResourceGenerator(Random random)
{
    public const string Namespace = "corpus";

    private static readonly (string Name, string Value)[] Settings =
    [
        ("default.replication.factor", "7"),
        ("min.insync.replicas", "5"),
        ("unclean.leader.election.enable", "true"),
        ("compression.type", "lzma"),
        ("message.max.bytes", "209715200"),
        ("num.io.threads", "0"),
        ("log.dirs", "/tmp"),
        ("retention.m", "1"),
        ("retention.ms", "soon"),
        ("cleanup.policy", "sometimes"),
        ("delegation.token.secret.key", "hunter2"),
    ];

    /// <summary>
    /// Generates clusters and topics. A topic refers either to an earlier cluster or to one that does not exist.
    /// </summary>
    public IEnumerable<Resource> Generate(int count) =>
        Enumerable
            .Range(0, count)
            .Select(number =>
                number % 4 == 0
                    ? (Resource)Cluster($"cluster-{number}")
                    : Topic($"topic.{number}", $"cluster-{number - random.Next(8)}")
            );

    private KafkaCluster Cluster(string name) =>
        new()
        {
            Kind = KafkaCluster.KindName,
            Metadata = new ResourceMetadata
            {
                Name = $"{name}{(random.Next(4) == 0 ? ".with-a-name-that-is-too-long-for-pods" : "")}",
                Namespace = Namespace,
            },
            Spec = new KafkaClusterSpec
            {
                Version = Pick("2.8.0", "3.9.2", "4.2.1", "9.9.9"),
                Image = Pick(null, "kafka", "kafka:latest"),
                Controllers = Pick(null, Nodes()),
                Zookeeper = Pick(null, null, new ZooKeeperNodes { Replicas = 2 }),
                Brokers = Nodes(),
                Listeners =
                [
                    new Listener { Name = "plain", Port = 9092 },
                    new Listener
                    {
                        Name = "tls",
                        Port = Pick(9092, 9093),
                        Authentication = new ListenerAuthentication(),
                    },
                ],
                Authorization = Pick(null, new Authorization { SuperUsers = ["User:ada"] }),
                Config = Config(),
                Profile = Pick<ClusterProfile?>(null, ClusterProfile.Production),
            },
        };

    private KafkaTopic Topic(string name, string cluster) =>
        new()
        {
            Kind = KafkaTopic.KindName,
            Metadata = new ResourceMetadata { Name = name, Namespace = Namespace },
            Spec = new KafkaTopicSpec
            {
                ClusterRef = new ClusterRef { Name = cluster },
                TopicName = Pick(null, "orders", "orders_eu", "orders.eu", "orders/eu", "__consumer_offsets"),
                Partitions = Pick(1, 12, 5000),
                ReplicationFactor = Pick(1, 3, 9),
                Config = Config(),
            },
        };

    private NodeRole Nodes() =>
        new()
        {
            Replicas = random.Next(1, 7),
            Storage = Pick(null, new Storage { Volumes = [new Volume { Id = 0, Size = Quantity.Parse("10Gi") }] }),
            Jvm = new JvmOptions { Heap = Quantity.Parse("8Gi") },
            Resources = new ComputeResources
            {
                Limits = new ResourceAmounts { Memory = Quantity.Parse(Pick("1Gi", "16Gi")) },
            },
        };

    private Dictionary<string, ConfigValue> Config() =>
        Settings
            .Where(_ => random.Next(3) == 0)
            .ToDictionary(setting => setting.Name, setting => new ConfigValue(setting.Value));

    private T Pick<T>(params T[] values) => values[random.Next(values.Length)];
}
