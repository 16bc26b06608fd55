namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>The manifests of a platform in a repository. Immutable.</summary>
internal sealed record PlatformManifests(
    ImmutableSortedDictionary<string, ClusterManifest> Clusters,
    ImmutableSortedDictionary<string, TopicManifest> Topics
)
{
    public const string Namespace = "streaming";

    public static PlatformManifests Empty { get; } =
        new(
            ImmutableSortedDictionary.Create<string, ClusterManifest>(StringComparer.Ordinal),
            ImmutableSortedDictionary.Create<string, TopicManifest>(StringComparer.Ordinal)
        );

    public PlatformManifests With(ClusterManifest cluster) =>
        this with
        {
            Clusters = Clusters.SetItem(cluster.Name, cluster),
        };

    public PlatformManifests With(TopicManifest topic) => this with { Topics = Topics.SetItem(topic.Name, topic) };

    /// <summary>Returns the content of the repository's files by path.</summary>
    public ImmutableSortedDictionary<string, string> ToFiles() =>
        Clusters
            .Values.Select(cluster => KeyValuePair.Create($"clusters/{cluster.Name}.yaml", cluster.ToYaml()))
            .Concat(Topics.Values.Select(topic => KeyValuePair.Create($"topics/{topic.Name}.yaml", topic.ToYaml())))
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    internal static StringBuilder Header(string kind, string name) =>
        new StringBuilder()
            .Append("apiVersion: gitopskafka.io/v1alpha1\nkind: ")
            .Append(kind)
            .Append("\nmetadata:\n  name: ")
            .Append(name)
            .Append("\n  namespace: ")
            .Append(Namespace)
            .Append("\nspec:\n");

    internal static void AppendConfig(StringBuilder yaml, ImmutableSortedDictionary<string, string> config)
    {
        if (config.IsEmpty)
            return;
        yaml.Append("  config:\n");
        foreach (var (key, value) in config)
            yaml.Append($"    {key}: {value}\n");
    }
}

/// <summary>The manifest of a KafkaCluster. Immutable.</summary>
/// <param name="Controllers">The number of dedicated controllers, or 0 for combined nodes.</param>
internal sealed record ClusterManifest(
    string Name,
    int Controllers,
    int Brokers,
    string Version,
    ImmutableSortedDictionary<string, string> Config
)
{
    /// <summary>The size of the broker volumes, in Gi.</summary>
    public int VolumeSizeGi { get; init; } = 10;

    /// <summary>
    /// YAML lines that are appended after the brokers section. They add fields to that section or to the spec.
    /// </summary>
    public string ExtraYaml { get; init; } = "";

    /// <summary>The lines with <c>internalTls</c>, <c>authorization</c> and <c>listeners</c>.</summary>
    public string Security { get; init; } = OpenCluster.Lines;

    public string ToYaml()
    {
        var yaml = PlatformManifests.Header("KafkaCluster", Name).Append($"  version: {Version}\n{Security}");
        yaml.Append("  allowDataLoss: true\n");
        if (Controllers > 0)
            AppendRole(yaml, "controllers", Controllers, 10);
        AppendRole(yaml, "brokers", Brokers, VolumeSizeGi);
        yaml.Append(ExtraYaml);
        PlatformManifests.AppendConfig(yaml, Config);
        return yaml.ToString();
    }

    private static void AppendRole(StringBuilder yaml, string role, int replicas, int sizeGi) =>
        yaml.Append(
            $"  {role}:\n    replicas: {replicas}\n    storage:\n      volumes:\n        - id: 0\n"
                + $"          size: {sizeGi}Gi\n"
        );
}

internal sealed record TopicManifest(
    string Name,
    string Cluster,
    int Partitions,
    int Replicas,
    ImmutableSortedDictionary<string, string> Config
)
{
    public string ToYaml()
    {
        var yaml = PlatformManifests
            .Header("KafkaTopic", Name)
            .Append(
                $"  clusterRef:\n    name: {Cluster}\n  partitions: {Partitions}\n  replicationFactor: {Replicas}\n"
            );
        PlatformManifests.AppendConfig(yaml, Config);
        return yaml.ToString();
    }
}
