using System.Buffers;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// The resources of a commit or of a snapshot as plain JSON, with the objects that they declare in the servers. It
/// follows the manual and uses none of the product's kinds, so that a wrong identity there is detected. Immutable.
/// </summary>
internal sealed class ResourceSet(IReadOnlyDictionary<ResourceKey, JsonElement> resources)
{
    /// <summary>The kind that each reference has by default.</summary>
    private static readonly Dictionary<string, string> ReferenceKinds = new()
    {
        ["clusterRef"] = "KafkaCluster",
        ["connectRef"] = "KafkaConnect",
        ["schemaRegistryRef"] = "SchemaRegistry",
        ["sourceRef"] = "KafkaCluster",
        ["userRef"] = "KafkaUser",
        ["sourceUserRef"] = "KafkaUser",
        ["backupRef"] = "KafkaBackup",
    };

    public static ResourceSet Empty { get; } = new(new Dictionary<ResourceKey, JsonElement>());

    /// <summary>The file of each manifest. Empty for live resources.</summary>
    public IReadOnlyDictionary<ResourceKey, string> Paths { get; private init; } =
        new Dictionary<ResourceKey, string>();

    public IEnumerable<ResourceKey> Keys => resources.Keys;

    /// <summary>Returns a resource, or an undefined element if the set lacks it.</summary>
    public JsonElement this[ResourceKey? key] => key is null ? default : resources.GetValueOrDefault(key);

    /// <summary>Reads the manifests of a commit, and skips the documents that name no resource.</summary>
    public static ResourceSet Of(IReadOnlyDictionary<string, string> files)
    {
        var resources = new Dictionary<ResourceKey, JsonElement>();
        var paths = new Dictionary<ResourceKey, string>();
        foreach (var (path, text) in files.Where(file => file.Key.EndsWith(".yaml", StringComparison.Ordinal)))
        {
            foreach (var json in YamlTree.Read(path, Encoding.UTF8.GetBytes(text)).Documents.Select(ToJson))
            {
                var key = ResourceKey.TryOf(
                    json.TextAt("kind") ?? "",
                    json.TextAt("metadata", "namespace") ?? "",
                    json.TextAt("metadata", "name") ?? ""
                );
                if (key is not null)
                    (resources[key], paths[key]) = (json, path);
            }
        }

        return new ResourceSet(resources) { Paths = paths };
    }

    /// <summary>Returns the live resources.</summary>
    public static ResourceSet Of(PlatformSnapshot snapshot) =>
        new(
            snapshot
                .Objects.Select(entry => (Key: ObjectName.Parse(entry.Key).Resource, entry.Value))
                .Where(entry => entry.Key is not null)
                .ToDictionary(entry => entry.Key!, entry => entry.Value)
        );

    public bool Contains(ResourceKey key) => resources.ContainsKey(key);

    /// <summary>Returns the resource of the server that a resource belongs to; null if it has none.</summary>
    public ResourceKey? ParentOf(ResourceKey key) =>
        key.Kind switch
        {
            "KafkaConnector" or "KafkaMirror" => Reference(key, "connectRef"),
            "Schema" => Reference(key, "schemaRegistryRef"),
            _ => Reference(key, "clusterRef"),
        };

    /// <summary>Returns the resources that a resource refers to, directly or through others.</summary>
    public IEnumerable<ResourceKey> ReferencesOf(ResourceKey key) =>
        ReferenceKinds
            .Keys.Select(field => Reference(key, field))
            .OfType<ResourceKey>()
            .SelectMany(referenced => ReferencesOf(referenced).Prepend(referenced));

    /// <summary>Returns the prefix of a server's objects, such as <c>kafka/kafka.test</c>; otherwise null.</summary>
    public string? ServerOf(ResourceKey? key)
    {
        var connection = this[key].Field("spec", "connection");
        var host = Uri.TryCreate(connection.TextAt("url"), UriKind.Absolute, out var url)
            ? url.Host
            : connection.TextAt("bootstrapServers")?.Split(':')[0];
        return key?.Kind switch
        {
            "KafkaCluster" => $"kafka/{key.Namespace}.{key.Name}",
            "KafkaConnect" => $"connect/{key.Namespace}.{key.Name}",
            "SchemaRegistry" => $"registry/{key.Namespace}.{key.Name}",
            "ExternalKafkaCluster" when host is not null => $"kafka/{host}",
            "ExternalKafkaConnect" when host is not null => $"connect/{host}",
            "ExternalSchemaRegistry" when host is not null => $"registry/{host}",
            _ => null,
        };
    }

    /// <summary>Returns the snapshot names of the objects that a resource declares in its server.</summary>
    public string[] ObjectsOf(ResourceKey key)
    {
        if (ServerOf(ParentOf(key)) is not { } server)
            return [];
        var spec = this[key].Field("spec");
        return key.Kind switch
        {
            "KafkaTopic" => [$"{server}/topic/{spec.TextAt("topicName") ?? key.Name}"],
            "KafkaUser" => [$"{server}/principal/{PrincipalOf(key, spec)}"],
            "KafkaGroup" => [$"{server}/group/{spec.TextAt("groupId") ?? key.Name}"],
            "Schema" => [$"{server}/subject/{spec.TextAt("subject") ?? key.Name}"],
            "KafkaConnector" => [$"{server}/connector/{spec.TextAt("connectorName") ?? key.Name}"],
            "KafkaMirror" =>
            [
                $"{server}/connector/{key.Name}.mirror-source",
                $"{server}/connector/{key.Name}.mirror-checkpoint",
            ],
            _ => [],
        };
    }

    /// <summary>Returns the resources that declare an object of a server.</summary>
    public IEnumerable<ResourceKey> Declaring(string name) =>
        Keys.Where(key =>
            ObjectsOf(key).Any(declared => name == declared || (HasTwoNames(key) && name == declared + "_alt"))
        );

    /// <summary>Returns whether the server of a resource is in the mode Observe.</summary>
    public bool IsOnlyObserved(ResourceKey key) => this[ParentOf(key)].TextAt("spec", "mode") == "Observe";

    /// <summary>A graceful rotation alternates between two principals.</summary>
    private bool HasTwoNames(ResourceKey key) => this[key].Field("spec", "authentication", "rotation").Exists();

    private static string PrincipalOf(ResourceKey key, JsonElement spec)
    {
        var name = spec.TextAt("principal") ?? spec.TextAt("userName") ?? key.Name;
        return name.StartsWith("User:", StringComparison.Ordinal) ? name["User:".Length..] : name;
    }

    private ResourceKey? Reference(ResourceKey key, string field)
    {
        var reference = this[key].Field("spec", field);
        return ResourceKey.TryOf(
            reference.TextAt("kind") ?? ReferenceKinds[field],
            reference.TextAt("namespace") ?? key.Namespace,
            reference.TextAt("name") ?? ""
        );
    }

    private static JsonElement ToJson(ManifestNode document)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
            document.WriteTo(writer);
        return JsonSerializer.Deserialize<JsonElement>(buffer.WrittenSpan);
    }
}
