using GitOpsKafka.Clients.Kafka.Records;

namespace GitOpsKafka.Backup.Restore.Schemas;

/// <summary>
/// Replays the topic of a Karapace or Confluent schema registry, and keeps a hash of each schema. Like a registry, it
/// ignores records that it cannot parse. Not thread-safe.
/// </summary>
internal sealed class SchemaLog
{
    private readonly Dictionary<(string Subject, long Version), RegisteredSchema> _versions = [];
    private readonly HashSet<(string Subject, long Version)> _deleted = [];

    /// <summary>The versions that have not been permanently deleted. A soft deletion keeps the id valid.</summary>
    public IEnumerable<RegisteredSchema> Schemas => _versions.Values;

    /// <summary>Returns whether the log has a tombstone for the version.</summary>
    public bool HasDeleted(RegisteredSchema schema) => _deleted.Contains((schema.Subject, schema.Version));

    /// <summary>Applies the next record.</summary>
    public void Add(in RecordContent record)
    {
        if (Parse(record.Key) is not JsonObject key || Text(key["keytype"]) != "SCHEMA")
            return;
        if (Text(key["subject"]) is not { } subject || Number(key["version"]) is not { } version)
            return;
        if (record.IsValueNull)
        {
            _versions.Remove((subject, version));
            _deleted.Add((subject, version));
        }
        else if (Parse(record.Value) is JsonObject value && Number(value["id"]) is { } id)
        {
            _versions[(subject, version)] = new RegisteredSchema(subject, version, id, HashOf(value));
        }
    }

    private static string HashOf(JsonObject value)
    {
        var schema = Text(value["schema"]) ?? "";
        var parsed = Parse(Encoding.UTF8.GetBytes(schema));
        var type = Text(value["schemaType"]) ?? "AVRO";
        var references = value["references"] is JsonArray { Count: > 0 } list ? Canonical(list) : "";
        var text = $"{type}\n{references}\n{(parsed is null ? schema.Trim() : Canonical(parsed))}";
        return TextHash.Of(text);
    }

    /// <summary>Registries differ in the whitespace and in the order of the properties that they store.</summary>
    private static string Canonical(JsonNode? node) =>
        node switch
        {
            JsonObject properties =>
                $"{{{string.Join(',', properties.Select(Canonical).Order(StringComparer.Ordinal))}}}",
            JsonArray items => $"[{string.Join(',', items.Select(Canonical))}]",
            _ => node?.ToJsonString() ?? "null",
        };

    private static string Canonical(KeyValuePair<string, JsonNode?> property) =>
        $"{JsonSerializer.Serialize(property.Key)}:{Canonical(property.Value)}";

    /// <returns>Null if the text is not JSON, as a Protobuf schema is not.</returns>
    private static JsonNode? Parse(ReadOnlySpan<byte> json)
    {
        var options = new JsonDocumentOptions { AllowDuplicateProperties = false, MaxDepth = 512 };
        try
        {
            return JsonNode.Parse(json, documentOptions: options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static string? Text(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out string? text) ? text : null;

    private static long? Number(JsonNode? node) =>
        node is JsonValue value && value.TryGetValue(out long number) ? number : null;
}
