using System.Text.Encodings.Web;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>Builds the manifest of a large KafkaCluster that many teams share.</summary>
internal static class LargeCluster
{
    public const int RetentionHours = 72;

    private const int TargetBytes = 20 << 10;

    /// <summary>
    /// The maximum size of a stored object, which is etcd's default request limit. Source:
    /// https://etcd.io/docs/v3.5/dev-guide/limit/.
    /// </summary>
    private const int MaxObjectBytes = 3 << 19;

    private static readonly JsonSerializerOptions Json = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// Returns a cluster of 20 KiB as <c>kubectl apply</c> sends it, including the copy in the last-applied annotation.
    /// </summary>
    public static KubeObject AppliedWithKubectl(string name) =>
        GrowToTargetSize(peers => WithLastAppliedAnnotation(Cluster(name, peers)));

    /// <summary>Returns a cluster of 20 KiB as a worker applies it from a repository.</summary>
    public static KubeObject FromGit(string name) =>
        GrowToTargetSize(peers => WithCommitMetadata(Cluster(name, peers), sequence: 1));

    /// <summary>Adds the labels and annotations that record a commit.</summary>
    public static JsonObject WithCommitMetadata(JsonObject cluster, int sequence)
    {
        var metadata = cluster["metadata"]!;
        metadata["labels"] = new JsonObject { [MetadataKeys.Source] = Workload.Commit.SourceLabel };
        metadata["annotations"] = new JsonObject
        {
            [MetadataKeys.Commit] = $"{sequence:x40}",
            [MetadataKeys.DesiredHash] = $"{sequence:x64}",
            [MetadataKeys.Sequence] = $"{sequence}",
        };
        return cluster;
    }

    /// <summary>
    /// Pads the cluster to the maximum object size with a sidecar that has environment variables of 128 bytes each. A
    /// few variables are omitted to leave room for the rest of the object.
    /// </summary>
    public static KubeObject PadToMaxSize(KubeObject cluster)
    {
        var json = cluster.ToNode();
        var variables = Enumerable
            .Range(0, (MaxObjectBytes / 128) - 512)
            .Select(number => new JsonObject { ["name"] = $"SETTING{number:00000}", ["value"] = new string('x', 93) });
        json["spec"]!["brokers"]!["template"] = new JsonObject
        {
            ["sidecars"] = new JsonArray(
                new JsonObject
                {
                    ["name"] = "exporter",
                    ["image"] = "example.com/exporter:1.0",
                    ["env"] = new JsonArray([.. variables]),
                }
            ),
        };
        return KubeObject.Of(cluster.Key.Type, json);
    }

    private static KubeObject GrowToTargetSize(Func<int, JsonObject> withPeers) =>
        KubeObject.Of(
            ResourceKinds.Clusters,
            Enumerable
                .InfiniteSequence(1, 1)
                .Select(withPeers)
                .First(cluster => JsonSerializer.SerializeToUtf8Bytes(cluster, Json).Length >= TargetBytes)
        );

    private static JsonObject WithLastAppliedAnnotation(JsonObject cluster)
    {
        cluster["metadata"]!["annotations"] = new JsonObject
        {
            ["kubectl.kubernetes.io/last-applied-configuration"] = JsonSerializer.Serialize(cluster, Json),
        };
        return cluster;
    }

    private static JsonObject Cluster(string name, int peers) =>
        new()
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = KafkaCluster.KindName,
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = Workload.Namespace },
            ["spec"] = new JsonObject
            {
                ["version"] = "4.2.1",
                ["controllers"] = NodeRole("10Gi"),
                ["brokers"] = NodeRole("100Gi"),
                ["internalTls"] = false,
                ["authorization"] = OpenCluster.None(),
                ["listeners"] = new JsonArray([.. Enumerable.Range(0, 10).Select(number => Listener(number, peers))]),
                ["config"] = new JsonObject
                {
                    ["default.replication.factor"] = 3,
                    ["min.insync.replicas"] = 2,
                    ["log.retention.hours"] = RetentionHours,
                },
            },
        };

    private static JsonObject NodeRole(string size) =>
        new()
        {
            ["replicas"] = 3,
            ["storage"] = new JsonObject
            {
                ["volumes"] = new JsonArray(new JsonObject { ["id"] = 0, ["size"] = size }),
            },
            ["resources"] = new JsonObject
            {
                ["requests"] = new JsonObject { ["cpu"] = "1", ["memory"] = "4Gi" },
                ["limits"] = new JsonObject { ["memory"] = "4Gi" },
            },
            ["jvm"] = new JsonObject { ["heap"] = "2Gi" },
        };

    private static JsonObject Listener(int number, int peers) =>
        new()
        {
            ["name"] = $"team{number}",
            ["port"] = 9092 + number,
            ["tls"] = false,
            ["authentication"] = OpenCluster.None(),
            ["networkPolicyPeers"] = new JsonArray([
                .. Enumerable
                    .Range(0, peers)
                    .Select(peer => new JsonObject
                    {
                        ["ipBlock"] = new JsonObject { ["cidr"] = $"10.{number}.{peer}.0/24" },
                    }),
            ]),
        };
}
