using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>The files that one release wrote. They are recorded once and never edited. Immutable.</summary>
/// <param name="Name">The commit of the release, which is also the name of its folder.</param>
internal sealed record Release(string Name)
{
    private const string First = "33c02610";

    private static readonly string Root = Path.Combine(Checkout.Root, "tests", "Unit", "Compatibility", "Releases");

    /// <summary>Every recorded release.</summary>
    public static TheoryData<string> Names =>
        [.. Directory.GetDirectories(Root).Select(folder => Path.GetFileName(folder))];

    /// <summary>The releases for which <see cref="HasInstallation"/> is true.</summary>
    public static TheoryData<string> NamesWithInstallation => [.. Names.Where<string>(name => name != First)];

    /// <summary>The types of the objects that are recorded.</summary>
    public static ImmutableArray<ResourceType> Types { get; } =
    [
        .. ResourceKinds
            .All.Select(kind => kind.Type)
            .Concat(ClusterRenderer.ObservedTypes)
            .Concat([ResourceType.Secrets, ResourceType.Nodes, ResourceType.Leases, ResourceType.KafkaOperations])
            .Distinct(),
    ];

    /// <summary>The manifests in Git. They are the input of the recording.</summary>
    public string Repository => PathOf("repository");

    /// <summary>One Kubernetes object per line, as the API server returned it.</summary>
    public string Objects => PathOf("objects.jsonl");

    /// <summary>The topics, users, subjects and connectors that the worker created.</summary>
    public string KafkaState => PathOf("kafka.json");

    /// <summary>The output of <c>audit export</c>.</summary>
    public string Export => PathOf("audit.jsonl");

    /// <summary>The output of <c>audit verify -o json</c>.</summary>
    public string Heads => PathOf("heads.json");

    /// <summary>A spool that continues the export with events that Kafka has not received.</summary>
    public string Spool => PathOf("spool");

    /// <summary>The lines of <see cref="PublicInterface"/>.</summary>
    public string Interface => PathOf("interface.txt");

    /// <summary>The default values of the Helm chart.</summary>
    public string ChartValues => PathOf("values.yaml");

    /// <summary>The names of the operations that were recorded while they were in progress.</summary>
    public IEnumerable<string> Operations =>
        Directory.GetFiles(PathOf("operations")).Select(file => Path.GetFileNameWithoutExtension(file));

    /// <summary>Whether the release has a chart, Leases, an event cluster and an SLA history.</summary>
    public bool HasInstallation => Name != First;

    public ImmutableDictionary<string, string?> ReadManifests() =>
        Directory
            .GetFiles(Repository)
            .ToImmutableDictionary(file => Path.GetFileName(file), string? (file) => File.ReadAllText(file));

    /// <summary>Returns the files that the upgrade steps of the changelog edit, with their new text.</summary>
    public ImmutableDictionary<string, string?> ReadEditedManifests()
    {
        const string Removed = "      acknowledgeDataLoss: true\n";
        return ReadManifests()
            .Where(file => file.Value!.Contains(Removed, StringComparison.Ordinal))
            .ToImmutableDictionary(
                file => file.Key,
                string? (file) => file.Value!.Replace(Removed, "", StringComparison.Ordinal)
            );
    }

    /// <summary>Returns the kinds of the manifests in Git.</summary>
    public IEnumerable<ResourceType> ReadKinds() =>
        Directory
            .GetFiles(Repository)
            .SelectMany(file =>
                ManifestParser.Parse(Path.GetFileName(file), File.ReadAllBytes(file), ManifestLimits.Default).Resources
            )
            .Select(resource => resource.Manifest.Key.Type)
            .Distinct();

    public ImmutableArray<KubeObject> ReadObjects() => [.. File.ReadLines(Objects).Select(ReadObject)];

    /// <summary>Returns the resources and records of an operation in progress.</summary>
    public IEnumerable<KubeObject> ReadOperation(string name) =>
        from stored in JsonElement
            .Parse(File.ReadAllText(PathOf($"operations/{name}.json")))
            .GetProperty("objects")
            .EnumerateArray()
        let json = stored.GetProperty("json")
        where json.GetProperty("apiVersion").GetString()!.Contains(ResourceKinds.Group, StringComparison.Ordinal)
        select ReadObject(json.GetRawText());

    private static KubeObject ReadObject(string line)
    {
        var json = JsonElement.Parse(line);
        return KubeObject.Of(Types.Single(type => json.GetProperty("kind").ValueEquals(type.Kind)), json);
    }

    private string PathOf(string name) => Path.Combine(Root, Name, name);
}
