using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using YamlDotNet.Core;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// The real servers that a history needs, and the reasons for which it cannot run on them. These rules also ensure that
/// a replay connects only to the servers of the test.
/// </summary>
internal sealed partial class RequiredServers
{
    /// <summary>The only connection that a resource may have to each external server.</summary>
    public static readonly IReadOnlyDictionary<string, string> Addresses = new Dictionary<string, string>
    {
        [ExternalHosts.Kafka] = $"{ExternalHosts.Kafka}:9092",
        [ExternalHosts.OtherKafka] = $"{ExternalHosts.OtherKafka}:9092",
        [ExternalHosts.Connect] = $"http://{ExternalHosts.Connect}:8083",
        [ExternalHosts.Registry] = $"http://{ExternalHosts.Registry}:8081",
    };

    private const int MaxNodes = 3;

    private readonly HashSet<ResourceKey> _suspended = [];

    private RequiredServers() { }

    /// <summary>Why the history cannot be replayed; empty if it can.</summary>
    public SortedSet<string> Obstacles { get; } = [];

    /// <summary>The <see cref="ExternalHosts"/> that the manifests name.</summary>
    public HashSet<string> Hosts { get; } = [];

    /// <summary>The number of brokers of each external Kafka cluster.</summary>
    public int ExternalBrokers { get; set; } = ExternalHosts.Brokers;

    /// <summary>The KafkaClusters, as they are first declared.</summary>
    public Dictionary<ResourceKey, (int Nodes, string Version)> Clusters { get; } = [];

    public static RequiredServers Of(GeneratedHistory history)
    {
        var required = new RequiredServers();
        HashSet<ResourceKey> removed = [];
        List<ResourceKey> earlier = [];
        foreach (var step in history.Steps)
        {
            var manifests = Parse(step.Files);
            foreach (var manifest in manifests)
                required.Add(manifest);
            var declared = manifests
                .Where(manifest => manifest.TextAt("kind") == "KafkaCluster")
                .Select(KeyOf)
                .ToList();
            required.Require(!removed.Overlaps(declared), "a KafkaCluster is recreated");
            removed.UnionWith(required.Clusters.Keys.Except(declared));
            foreach (var incident in step.Incidents)
                required.Add(incident);
            var keys = manifests.Where(manifest => manifest.TextAt("kind") is not null).Select(KeyOf).ToList();
            required.Require(
                !required._suspended.Except(keys).Any(old => keys.Except(earlier).Any(key => key.Kind == old.Kind)),
                "a suspended resource is renamed, and its successor is retried only after five minutes"
            );
            earlier = keys;
        }

        return required;
    }

    private void Add(Incident incident)
    {
        if (incident is Incident.ResourceAnnotated { Name: "gitopskafka.io/suspend" } suspension)
            _ = suspension.Value is null ? _suspended.Remove(suspension.Resource) : _suspended.Add(suspension.Resource);
        Require(
            incident
                is Incident.ResourceAnnotated { Resource.Kind: not "GitSource" }
                    or Incident.ResourceDeleted { Resource.Kind: not "KafkaCluster" },
            $"the incident {incident.GetType().Name}"
        );
    }

    private void Add(JsonElement manifest)
    {
        var spec = manifest.Field("spec");
        Require(spec.TextAt("deletionDelay") is null, "a deletion is delayed");
        Require(spec.TextAt("monitoring", "canary", "enabled") != "true", "a canary runs");
        switch (manifest.TextAt("kind"))
        {
            case "KafkaTopic" or "KafkaUser" or "Schema":
                break;
            case "KafkaConnector":
                Require(spec.TextAt("config", "file") is null or "/dev/null", "a connector uses a file");
                Require(
                    spec.TextAt("class")?.Contains("FileStream", StringComparison.Ordinal) == true,
                    "a connector may connect to other servers"
                );
                break;
            case "ExternalKafkaCluster" or "ExternalKafkaConnect" or "ExternalSchemaRegistry":
                AddConnection(spec.Entries("connection"));
                break;
            case "KafkaCluster":
                AddCluster(KeyOf(manifest), spec);
                break;
            case var kind:
                Obstacles.Add($"the kind {kind}");
                break;
        }
    }

    private void AddConnection(Dictionary<string, string?> connection)
    {
        var address = connection.GetValueOrDefault("bootstrapServers") ?? connection.GetValueOrDefault("url");
        var host = Addresses.FirstOrDefault(known => known.Value == address).Key;
        Require(host is not null, "an unknown server");
        Require(connection.Count == 1, "a connection has TLS, credentials or headers");
        if (host is not null)
            Hosts.Add(host);
    }

    private void AddCluster(ResourceKey key, JsonElement spec)
    {
        var nodes = int.Parse(spec.TextAt("brokers", "replicas") ?? "3", CultureInfo.InvariantCulture);
        var version = spec.TextAt("version") ?? "";
        Clusters.TryAdd(key, (nodes, version));
        Require(nodes == Clusters[key].Nodes && nodes is > 0 and <= MaxNodes, "a KafkaCluster is large or is scaled");
        Require(TestDependencies.Current.KafkaVersionSkipReason(version) is null, "a Kafka version is not installed");
        foreach (
            var field in spec.Entries().Keys.Intersect(["controllers", "zookeeper", "rack", "image", "metadataVersion"])
        )
            Obstacles.Add($"a KafkaCluster has spec.{field}");
        Require(!NeedsMachines.IsMatch(spec.GetRawText()), "a KafkaCluster needs nodes, volumes or other servers");
    }

    public static List<JsonElement> Parse(IReadOnlyDictionary<string, string> files) =>
        [
            .. files
                .Where(file => file.Key.EndsWith(".yaml", StringComparison.Ordinal))
                .SelectMany(file => Parse(file.Value)),
        ];

    /// <summary>Returns the documents of a YAML stream. The reconciler applies nothing from a malformed one.</summary>
    public static IEnumerable<JsonElement> Parse(string stream)
    {
        try
        {
            var documents = YamlDocuments
                .Split(stream)
                .Where(document => document.Text.Contains(':', StringComparison.Ordinal));
            return [.. documents.Select(document => JsonSerializer.SerializeToElement(YamlFiles.Parse(document.Text)))];
        }
        catch (YamlException)
        {
            return [];
        }
    }

    private void Require(bool isMet, string obstacle)
    {
        if (!isMet)
            Obstacles.Add(obstacle);
    }

    private static ResourceKey KeyOf(JsonElement manifest) =>
        ResourceKey.Of(
            manifest.TextAt("kind")!,
            manifest.TextAt("metadata", "namespace")!,
            manifest.TextAt("metadata", "name")!
        );

    /// <summary>
    /// The pods are not scheduled, there is one storage class, and the nodes have only loopback listeners.
    /// </summary>
    [GeneratedRegex(
        @"""(?:nodeport|loadbalancer|ingress|route|oauth|class|selector|priorityClassName|serviceAccountName)""",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex NeedsMachines { get; }
}
