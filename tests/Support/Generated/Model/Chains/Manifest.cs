using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>One resource in the repository of a chain. Immutable.</summary>
/// <param name="Id">Identifies the manifest across renames and moves.</param>
internal sealed record Manifest(string Id, string File, JsonElement Json)
{
    private static readonly string[] Hosts =
    [
        ExternalHosts.OtherKafka,
        ExternalHosts.Kafka,
        ExternalHosts.Connect,
        ExternalHosts.Registry,
    ];

    public ResourceKey Key =>
        ResourceKey.Of(Json.TextAt("kind")!, Json.TextAt("metadata", "namespace")!, Json.TextAt("metadata", "name")!);

    public KindDefinition Kind => ResourceKinds.Get(Key.Kind);

    public ResourceKey? Parent => Kind.ParentOf(Key.Namespace, Json);

    /// <summary>The field with the name in the server; null if the kind manages no named object there.</summary>
    public string? NameField =>
        Key.Kind switch
        {
            "KafkaTopic" => "topicName",
            "KafkaUser" => "userName",
            "Schema" => "subject",
            "KafkaConnector" => "connectorName",
            _ => null,
        };

    public string NameInServer => Json.TextAt("spec", NameField!) ?? Key.Name;

    /// <summary>The host of the external server that the resource connects to; null for other resources.</summary>
    public string? Host =>
        Json.TextAt("spec", "connection") is { } connection
            ? Array.Find(Hosts, host => connection.Contains(host, StringComparison.Ordinal))
            : null;

    /// <summary>Creates a manifest in a file of its own.</summary>
    public static Manifest Of(JsonObject json)
    {
        var key = new Manifest("", "", JsonSerializer.SerializeToElement(json)).Key;
        return new Manifest(key.ToString(), FileOf(key), JsonSerializer.SerializeToElement(json));
    }

    public static string FileOf(ResourceKey key) => $"{key.Namespace}/{key.Kind.ToLowerInvariant()}-{key.Name}.yaml";

    public JsonObject ToNode() => JsonNode.Parse(Json.GetRawText())!.AsObject();

    public Manifest Edit(Action<JsonObject> edit)
    {
        var node = ToNode();
        edit(node);
        return this with { Json = JsonSerializer.SerializeToElement(node) };
    }

    public Manifest EditSpec(Action<JsonObject> edit) => Edit(node => edit(node["spec"]!.AsObject()));

    /// <summary>Sets a key of <c>spec.config</c>. Null removes the key.</summary>
    public Manifest WithConfig(string name, long? value) =>
        EditSpec(spec =>
        {
            var config = (spec["config"] ??= new JsonObject()).AsObject();
            if (value is null)
                config.Remove(name);
            else
                config[name] = value;
            if (config.Count == 0)
                spec.Remove("config");
        });

    /// <summary>Returns the fields that reference a resource.</summary>
    public IEnumerable<ReferenceField> ReferencesTo(ResourceKey target) =>
        Kind.References.Where(field => field.TargetOf(Key.Namespace, Json) == target);

    /// <summary>Spells out the name in the server, so that it no longer follows the name of the resource.</summary>
    public Manifest PinName() =>
        NameField is null || Json.Field("spec", "principal").Exists()
            ? this
            : EditSpec(spec => spec[NameField] = NameInServer);

    /// <summary>
    /// Removes the fields that tie the manifest to an existing object, so that its name declares a new one.
    /// </summary>
    public Manifest WithObjectOfItsOwn() =>
        EditSpec(spec =>
        {
            foreach (var field in new[] { NameField!, "principal", "secret", "preservedConfig" })
                spec.Remove(field);
        });

    /// <summary>Gives the manifest another key and its own file. Its references keep their targets.</summary>
    public Manifest WithKey(ResourceKey key)
    {
        var moved = Edit(node =>
        {
            node["metadata"]!["name"] = key.Name;
            node["metadata"]!["namespace"] = key.Namespace;
        });
        foreach (var field in Kind.References)
        {
            if (field.TargetOf(Key.Namespace, Json) is { } target)
                moved = moved.WithReference(field, target);
        }

        return moved with
        {
            File = FileOf(key),
        };
    }

    public Manifest WithReference(ReferenceField field, ResourceKey target) =>
        EditSpec(spec =>
        {
            var reference = spec[field.Field]!.AsObject();
            reference["name"] = target.Name;
            reference.Remove("namespace");
            if (field.AcceptsNamespace && target.Namespace != Key.Namespace)
                reference["namespace"] = target.Namespace;
        });
}
