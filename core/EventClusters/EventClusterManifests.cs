using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Core.EventClusters;

/// <summary>
/// Builds the default manifests of the event cluster. A change here reaches every existing installation, and can
/// restart its nodes. Pure.
/// </summary>
internal static class EventClusterManifests
{
    private const string ReaderGroup = "gitopskafka-trail-reader";

    public static KubeObject[] Render(EventClusterSettings settings) =>
        [
            Manifest(KafkaCluster.KindName, EventCluster.Name, settings, ClusterSpec(settings)),
            Manifest(KafkaTopic.KindName, EventCluster.Name, settings, TopicSpec(settings)),
            Manifest(KafkaUser.KindName, EventCluster.Name, settings, ProcessUserSpec(settings)),
            Manifest(KafkaUser.KindName, EventCluster.ReaderName, settings, ReaderSpec(settings)),
        ];

    private static JsonObject ClusterSpec(EventClusterSettings settings)
    {
        var spec = new JsonObject
        {
            ["version"] = settings.Version,
            ["brokers"] = Nodes(settings),
            ["internalTls"] = true,
            ["listeners"] = new JsonArray(Listener()),
            ["authorization"] = new JsonObject { ["type"] = "simple" },
            ["config"] = new JsonObject
            {
                ["auto.create.topics.enable"] = false,
                ["default.replication.factor"] = settings.Replicas,
                ["min.insync.replicas"] = MinInSync(settings),
                ["offsets.topic.replication.factor"] = settings.Replicas,
                // The workers are the only consumer group. Kafka's defaults are 50 partitions and 128 MiB of heap.
                ["offsets.topic.num.partitions"] = 1,
                ["log.cleaner.dedupe.buffer.size"] = 16 << 20,
            },
        };
        if (settings.Image is not null)
            spec["image"] = settings.Image;
        return spec;
    }

    private static JsonObject Nodes(EventClusterSettings settings)
    {
        var volume = new JsonObject { ["id"] = 0, ["size"] = settings.StorageSize };
        if (settings.StorageClass is not null)
            volume["class"] = settings.StorageClass;
        var nodes = new JsonObject
        {
            ["replicas"] = settings.Replicas,
            ["storage"] = new JsonObject { ["volumes"] = new JsonArray(volume) },
            ["resources"] = new JsonObject
            {
                ["requests"] = new JsonObject { ["cpu"] = "100m", ["memory"] = settings.Memory },
                ["limits"] = new JsonObject { ["memory"] = settings.Memory },
            },
            ["jvm"] = new JsonObject { ["heap"] = settings.Heap },
        };
        if (settings.Template is { } template)
            nodes["template"] = JsonNode.Parse(template.GetRawText());
        return nodes;
    }

    private static JsonObject Listener()
    {
        var processes = new JsonObject
        {
            ["matchLabels"] = new JsonObject { ["app.kubernetes.io/name"] = "gitopskafka" },
        };
        return new JsonObject
        {
            ["name"] = EventCluster.ListenerName,
            ["port"] = EventCluster.ListenerPort,
            ["tls"] = true,
            ["authentication"] = MutualTls(),
            ["networkPolicyPeers"] = new JsonArray(new JsonObject { ["podSelector"] = processes }),
        };
    }

    private static JsonObject TopicSpec(EventClusterSettings settings) =>
        new()
        {
            ["clusterRef"] = ClusterRef(),
            ["topicName"] = settings.Topic,
            ["partitions"] = settings.Partitions,
            ["replicationFactor"] = settings.Replicas,
            ["config"] = new JsonObject
            {
                ["cleanup.policy"] = "delete",
                ["retention.ms"] = -1,
                ["retention.bytes"] = -1,
                ["min.insync.replicas"] = MinInSync(settings),
                ["max.message.bytes"] = settings.MaxMessageBytes,
            },
        };

    /// <summary>The processes can append events, but cannot delete them or shorten their retention.</summary>
    private static JsonObject ProcessUserSpec(EventClusterSettings settings) =>
        UserSpec(
            Acl("topic", settings.Topic, "literal", "Read", "Write", "Describe", "DescribeConfigs"),
            Acl("group", EventCluster.GroupPrefix, "prefixed", "Read", "Describe")
        );

    private static JsonObject ReaderSpec(EventClusterSettings settings) =>
        UserSpec(
            Acl("topic", settings.Topic, "literal", "Read", "Describe", "DescribeConfigs"),
            Acl("group", ReaderGroup, "literal", "Read", "Describe")
        );

    private static JsonObject UserSpec(params JsonNode[] acls) =>
        new()
        {
            ["clusterRef"] = ClusterRef(),
            ["authentication"] = MutualTls(),
            ["acls"] = new JsonArray(acls),
        };

    private static JsonObject Acl(string type, string name, string patternType, params string[] operations) =>
        new()
        {
            ["resource"] = new JsonObject
            {
                ["type"] = type,
                ["name"] = name,
                ["patternType"] = patternType,
            },
            ["operations"] = new JsonArray([.. operations.Select(operation => (JsonNode)operation)]),
        };

    private static JsonObject MutualTls() => new() { ["type"] = "mtls" };

    private static JsonObject ClusterRef() => new() { ["name"] = EventCluster.Name };

    private static int MinInSync(EventClusterSettings settings) => (settings.Replicas / 2) + 1;

    private static KubeObject Manifest(string kind, string name, EventClusterSettings settings, JsonObject spec)
    {
        spec["deletionProtection"] = true;
        var key = new ObjectKey(ResourceKinds.Get(kind).Type, settings.Namespace, name);
        var json = key.NewObject();
        json["spec"] = spec;
        return KubeObject.Of(key.Type, json);
    }
}
