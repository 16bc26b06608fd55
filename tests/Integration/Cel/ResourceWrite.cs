using CsCheck;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Integration.Cel;

/// <summary>
/// A create, or an update of a topic in <see cref="LiveTopics"/> or of <see cref="LiveUser"/>. The write satisfies the
/// schema, but may violate its CEL constraints. Immutable.
/// </summary>
internal sealed record ResourceWrite(Resource? Old, Resource New)
{
    private static readonly Gen<Storage> Storages = Gen.Select(
            Gen.Int[-1, 9],
            OneOf("1Gi", "10Gi", "1073741824", "2T", "0.9Gi")
        )
        .List[1, 3]
        .Select(volumes => new Storage
        {
            Volumes =
            [
                .. volumes.Select(volume => new Volume { Id = volume.Item1, Size = Quantity.Parse(volume.Item2) }),
            ],
        });

    private static readonly Gen<Listener> Listeners = Gen.Select(
            OneOf("plain", "tls", "web", "users", "metrics", "controller", "replication"),
            Gen.Int[9092, 9999]
        )
        .Select(parts => new Listener { Name = parts.Item1, Port = parts.Item2 });

    private static readonly Gen<int> Replicas = OneOf(0, 1, 3, 5);

    private static readonly Gen<bool?> JmxExporterValues = OneOf<bool?>(null, false, true);

    private static readonly Gen<ResourceWrite> Clusters = Gen.Select(
            Replicas,
            Storages,
            Replicas,
            Storages,
            Gen.Int[0, 2],
            Listeners.List[0, 3],
            JmxExporterValues
        )
        .Select(parts => new ResourceWrite(
            null,
            new KafkaCluster
            {
                Kind = KafkaCluster.KindName,
                Metadata = new ResourceMetadata { Name = "orders", Namespace = "streaming" },
                Spec = new KafkaClusterSpec
                {
                    Version = "4.2.1",
                    Brokers = new NodeRole { Replicas = parts.Item1, Storage = parts.Item2 },
                    Controllers =
                        parts.Item5 == 1 ? new NodeRole { Replicas = parts.Item3, Storage = parts.Item4 } : null,
                    Zookeeper =
                        parts.Item5 == 2 ? new ZooKeeperNodes { Replicas = parts.Item3, Storage = parts.Item4 } : null,
                    Listeners = parts.Item6,
                    Metrics = parts.Item7 is { } hasJmxExporter ? new Metrics { JmxExporter = hasJmxExporter } : null,
                },
            }
        ));

    private static readonly Gen<ResourceWrite> Topics = Gen.Select(
            Gen.Int[0, 5],
            OneOf("orders", "billing"),
            OneOf(null, "returns", "payments"),
            OneOf<int?>(null, 0, 1, 6, 12, 18, 24, 30)
        )
        .Select(parts =>
        {
            var old = LiveTopics.ElementAtOrDefault(parts.Item1);
            return new ResourceWrite(
                old,
                Topic(old?.Metadata.Name ?? "refunds", parts.Item2, parts.Item3, parts.Item4)
            );
        });

    private static readonly Gen<int?> Days = OneOf<int?>(null, 1, 30, 90);

    private static readonly Gen<UserAuthentication> Authentications = Gen.Select(
            OneOf(ListenerAuthenticationType.Mtls, ListenerAuthenticationType.ScramSha512),
            Days,
            Days
        )
        .Select(parts => new UserAuthentication
        {
            Type = parts.Item1,
            ValidityDays = parts.Item2,
            RenewalDays = parts.Item3,
        });

    private static readonly Gen<ResourceWrite> Users = Gen.Select(
            OneOf(null, LiveUser),
            OneOf("orders", "billing"),
            OneOf(null, "checkout", "shop"),
            Authentications,
            OneOf("-1", "0", "10Mi")
        )
        .Select(parts => new ResourceWrite(
            parts.Item1,
            User(parts.Item1?.Metadata.Name ?? "returns-desk", parts.Item2, parts.Item3, parts.Item4, parts.Item5)
        ));

    /// <summary>
    /// Topics that are named after their resource, have a different name, have more partitions than their manifest
    /// specifies, or specify no partition count.
    /// </summary>
    public static ImmutableArray<KafkaTopic> LiveTopics { get; } =
    [
        Topic("returns", "orders", null, 12),
        Topic("paid", "orders", "payments", 12),
        Topic("grown", "orders", null, 12) with
        {
            Status = new KafkaTopicStatus { Partitions = 24 },
        },
        Topic("defaulted", "orders", null, null),
        Topic("adopted", "orders", null, null) with
        {
            Status = new KafkaTopicStatus { Partitions = 18 },
        },
    ];

    public static KafkaUser LiveUser =>
        User(
            "checkout",
            "orders",
            null,
            new UserAuthentication
            {
                Type = ListenerAuthenticationType.Mtls,
                ValidityDays = 90,
                RenewalDays = 30,
            },
            "10Mi"
        );

    public static Gen<ResourceWrite> Any { get; } = Gen.OneOf(Clusters, Topics, Users);

    public override string ToString() =>
        $"{New.Kind} over {Old?.Metadata.Name ?? "nothing"}: "
        + $"{JsonSerializer.Serialize(CelServer.SpecOf(New), ResourceJson.Options)}";

    private static KafkaTopic Topic(string name, string cluster, string? topicName, int? partitions) =>
        new()
        {
            Kind = KafkaTopic.KindName,
            Metadata = new ResourceMetadata { Name = name, Namespace = "streaming" },
            Spec = new KafkaTopicSpec
            {
                ClusterRef = new ClusterRef { Name = cluster },
                TopicName = topicName,
                Partitions = partitions,
                ReplicationFactor = 1,
            },
        };

    private static KafkaUser User(
        string name,
        string cluster,
        string? userName,
        UserAuthentication authentication,
        string rate
    ) =>
        new()
        {
            Kind = KafkaUser.KindName,
            Metadata = new ResourceMetadata { Name = name, Namespace = "streaming" },
            Spec = new KafkaUserSpec
            {
                ClusterRef = new ClusterRef { Name = cluster },
                UserName = userName,
                Authentication = authentication,
                Quotas = new UserQuotas { ProducerByteRate = Quantity.Parse(rate) },
            },
        };

    private static Gen<T> OneOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);
}
