using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Benchmarks;

/// <summary>A KafkaCluster that many teams share.</summary>
internal static class LargeCluster
{
    private const int Bytes = 20 << 10;

    /// <summary>Of an object: https://github.com/kubernetes/apiserver/blob/master/pkg/server/config.go, MaxRequestBodyBytes.</summary>
    private const int MostBytes = 3 << 20;

    private static readonly JsonSerializerOptions Json = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>As <c>kubectl apply</c> sends it, which keeps a copy in an annotation: 20 KiB.</summary>
    public static KubeObject ByHand(string name) => Grown(peers => Applied(Cluster(name, peers)));

    /// <summary>As a worker applies it from a repository: 20 KiB.</summary>
    public static KubeObject FromGit(string name) => Grown(peers => Marked(Cluster(name, peers), sequence: 1));

    /// <summary>With the marks of a commit.</summary>
    public static JsonObject Marked(JsonObject cluster, int sequence)
    {
        var metadata = cluster["metadata"]!;
        metadata["labels"] = new JsonObject { [Marks.Source] = Workload.Commit.Holder };
        metadata["annotations"] = new JsonObject
        {
            [Marks.Change] = $"{sequence:x32}",
            [Marks.Commit] = $"{sequence:x40}",
            [Marks.DesiredHash] = $"{sequence:x64}",
            [Marks.Sequence] = $"{sequence}",
        };
        return cluster;
    }

    /// <summary>As large as objects can be, by a container beside Kafka with variables of 128 bytes each. A few are left out to make room for the rest of the object.</summary>
    public static KubeObject Fill(KubeObject cluster)
    {
        var json = cluster.ToNode();
        var variables = Enumerable.Range(0, (MostBytes / 128) - 320).Select(number => new JsonObject { ["name"] = $"SETTING{number:00000}", ["value"] = new string('x', 93) });
        json["spec"]!["brokers"]!["template"] = new JsonObject
        {
            ["sidecars"] = new JsonArray(new JsonObject { ["name"] = "exporter", ["image"] = "example.com/exporter:1.0", ["env"] = new JsonArray([.. variables]) }),
        };
        return KubeObject.Of(cluster.Key.Type, json);
    }

    private static KubeObject Grown(Func<int, JsonObject> withPeers) => KubeObject.Of(
        ResourceKinds.Clusters, Enumerable.InfiniteSequence(1, 1).Select(withPeers).First(cluster => JsonSerializer.SerializeToUtf8Bytes(cluster, Json).Length >= Bytes));

    private static JsonObject Applied(JsonObject cluster)
    {
        cluster["metadata"]!["annotations"] = new JsonObject { ["kubectl.kubernetes.io/last-applied-configuration"] = JsonSerializer.Serialize(cluster, Json) };
        return cluster;
    }

    private static JsonObject Cluster(string name, int peers) => new()
    {
        ["apiVersion"] = ResourceKinds.ApiVersion,
        ["kind"] = KafkaCluster.KindName,
        ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = Workload.Namespace },
        ["spec"] = new JsonObject
        {
            ["version"] = "4.2.1",
            ["controllers"] = Nodes("10Gi"),
            ["brokers"] = Nodes("100Gi"),
            ["listeners"] = new JsonArray([.. Enumerable.Range(0, 8).Select(number => Listener(number, peers))]),
            ["config"] = new JsonObject { ["default.replication.factor"] = 3, ["min.insync.replicas"] = 2, ["log.retention.hours"] = 72 },
        },
    };

    private static JsonObject Nodes(string size) => new()
    {
        ["replicas"] = 3,
        ["storage"] = new JsonObject { ["volumes"] = new JsonArray(new JsonObject { ["id"] = 0, ["size"] = size }) },
        ["resources"] = new JsonObject { ["requests"] = new JsonObject { ["cpu"] = "1", ["memory"] = "4Gi" }, ["limits"] = new JsonObject { ["memory"] = "4Gi" } },
        ["jvm"] = new JsonObject { ["heap"] = "2Gi" },
    };

    private static JsonObject Listener(int number, int peers) => new()
    {
        ["name"] = $"team{number}",
        ["port"] = 9092 + number,
        ["networkPolicyPeers"] = new JsonArray([.. Enumerable.Range(0, peers).Select(peer => new JsonObject { ["ipBlock"] = new JsonObject { ["cidr"] = $"10.{number}.{peer}.0/24" } })]),
    };
}
