using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>The manifests and the simulated brokers of many clusters, each in its own namespace.</summary>
internal sealed class Fleet(int clusters, int topicsPerCluster) : IAsyncDisposable
{
    private int _changes;

    public IReadOnlyList<WireCluster> Clusters { get; } =
    [.. Enumerable.Range(0, clusters).Select(cluster => new WireCluster(IdOf(cluster)))];

    /// <summary>An installation that knows all addresses, and starts with the first cluster.</summary>
    public PlatformSetup Setup =>
        new()
        {
            Cluster = ManifestOf(0),
            Clusters = Clusters.Index().ToDictionary(entry => NamespaceOf(entry.Index), entry => entry.Item.Address),
        };

    public static Dictionary<string, string?> ClusterFiles(IEnumerable<int> numbers) =>
        numbers.ToDictionary(
            cluster => $"{NamespaceOf(cluster)}/cluster.yaml",
            string? (cluster) => ManifestOf(cluster)
        );

    public Dictionary<string, string?> TopicFiles(IEnumerable<int> numbers) =>
        new(
            from cluster in numbers
            from topic in Enumerable.Range(0, topicsPerCluster)
            select TopicFile(cluster, topic, CommitManifests.OneWeekMs)
        );

    /// <summary>Returns a topic of the first cluster with a retention that it has never had.</summary>
    public Dictionary<string, string?> NextChange()
    {
        _changes++;
        return new([TopicFile(0, _changes % topicsPerCluster, CommitManifests.OneWeekMs + _changes)]);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var cluster in Clusters)
            await cluster.DisposeAsync();
    }

    private static string NamespaceOf(int cluster) => $"team-{cluster:000}";

    private static KeyValuePair<string, string?> TopicFile(int cluster, int topic, long retentionMs)
    {
        var (@namespace, name) = (NamespaceOf(cluster), $"orders-{topic:0000}");
        return new($"{@namespace}/topics/{name}.yaml", CommitManifests.Topic(name, @namespace, retentionMs));
    }

    private static string IdOf(int cluster) =>
        ClusterRenderer.ClusterId(
            ResourceJson.TryRead<KafkaCluster>(JsonElement.Parse(ManifestOf(cluster)))!,
            uid: ""
        )!;

    private static string ManifestOf(int cluster) =>
        $$"""
            {
              "apiVersion": "gitopskafka.io/v1alpha1",
              "kind": "KafkaCluster",
              "metadata": { "name": "orders", "namespace": "{{NamespaceOf(cluster)}}" },
              "spec": {
                "version": "4.2.1",
                "brokers": { "replicas": {{WireResponder.Brokers}}, "storage": { "ephemeral": true } },
                "internalTls": false,
                "authorization": { "type": "none" },
                "listeners": [{ "name": "plain", "port": 9092, "tls": false, "authentication": { "type": "none" } }]
              }
            }
            """;
}
