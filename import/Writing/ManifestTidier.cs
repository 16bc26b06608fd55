using System.Buffers;
using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.CrdSchemas;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Import.Writing;

/// <summary>
/// Puts a manifest into the form that a person would write: fields in the order of the schema, sorted map keys, and no
/// nulls, defaults, empty lists or empty maps. An empty object such as <c>tls: {}</c> is kept, because it has a
/// meaning. Unknown fields are kept for validation to report. Pure.
/// </summary>
internal static class ManifestTidier
{
    /// <summary>Tools that read YAML numbers as 64-bit floats represent integers up to this value exactly.</summary>
    private const long MaxExactInteger = 1L << 53;

    private static readonly JsonWriterOptions WriterOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static JsonElement Tidy(ImportedManifest manifest)
    {
        var buffer = new ArrayBufferWriter<byte>(1024);
        using (var writer = new Utf8JsonWriter(buffer, WriterOptions))
        {
            writer.WriteStartObject();
            writer.WriteString("apiVersion", ResourceKinds.ApiVersion);
            writer.WriteString("kind", manifest.Kind);
            writer.WriteStartObject("metadata");
            writer.WriteString("name", manifest.Name);
            writer.WriteString("namespace", manifest.Namespace);
            WriteStrings(writer, "labels", manifest.Labels);
            WriteStrings(writer, "annotations", manifest.Annotations);
            writer.WriteEndObject();
            writer.WritePropertyName("spec");
            Write(writer, KindSchema.Of(ResourceKinds.Get(manifest.Kind)).Spec, manifest.Spec);
            writer.WriteEndObject();
        }

        return JsonElement.Parse(buffer.WrittenSpan);
    }

    private static void WriteStrings(Utf8JsonWriter writer, string name, IReadOnlyDictionary<string, string> map)
    {
        if (map.Count == 0)
            return;
        writer.WriteStartObject(name);
        foreach (var (key, value) in map.OrderBy(entry => entry.Key, StringComparer.Ordinal))
            writer.WriteString(key, value);
        writer.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter writer, SchemaNode? schema, JsonNode? value)
    {
        switch (schema, value)
        {
            case (_, null):
                writer.WriteNullValue();
                break;
            case (SchemaNode.Object fields, JsonObject json):
                WriteObject(writer, fields, json);
                break;
            case (SchemaNode.Map map, JsonObject json):
                writer.WriteStartObject();
                foreach (var (key, entry) in json.OrderBy(entry => entry.Key, StringComparer.Ordinal))
                {
                    writer.WritePropertyName(key);
                    Write(writer, map.Values, entry);
                }

                writer.WriteEndObject();
                break;
            case (SchemaNode.List list, JsonArray items):
                writer.WriteStartArray();
                foreach (var item in items)
                    Write(writer, list.Items, item);
                writer.WriteEndArray();
                break;
            case (SchemaNode.Setting, JsonValue setting) when setting.TryGetValue<string>(out var text):
                WriteSetting(writer, text);
                break;
            default:
                value.WriteTo(writer);
                break;
        }
    }

    private static void WriteObject(Utf8JsonWriter writer, SchemaNode.Object schema, JsonObject json)
    {
        writer.WriteStartObject();
        foreach (var property in schema.Properties)
        {
            if (json[property.Name] is { } value && !IsRedundant(property, value))
            {
                writer.WritePropertyName(property.Name);
                Write(writer, property.Node, value);
            }
        }

        foreach (var (name, value) in json)
        {
            if (value is not null && schema.Find(name) is null)
            {
                writer.WritePropertyName(name);
                value.WriteTo(writer);
            }
        }

        writer.WriteEndObject();
    }

    private static bool IsRedundant(SchemaProperty property, JsonNode value) =>
        (value, property.Default) switch
        {
            _ when property.IsRequired => false,

            // An empty list of owned prefixes allows no name, but an omitted list allows all names.
            (JsonArray items, null) => items.Count == 0
                && !property.Name.EndsWith("Prefixes", StringComparison.Ordinal),
            (JsonObject map, null) => map.Count == 0 && property.Node is SchemaNode.Map,
            (JsonObject json, { ValueKind: JsonValueKind.Object } byDefault) => json.Count == 0
                && byDefault.GetPropertyCount() == 0,
            (JsonValue scalar, { ValueKind: JsonValueKind.String } byDefault)
                when scalar.TryGetValue<string>(out var text) => byDefault.ValueEquals(text),
            (JsonValue scalar, { } byDefault) => scalar.ToJsonString() == byDefault.GetRawText(),
            _ => false,
        };

    /// <summary>Writes a number or a boolean without quotes only if that leaves its text unchanged.</summary>
    private static void WriteSetting(Utf8JsonWriter writer, string text)
    {
        if (text is "true" or "false")
            writer.WriteBooleanValue(text == "true");
        else if (
            long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number is > -MaxExactInteger and < MaxExactInteger
            && number.ToString(CultureInfo.InvariantCulture) == text
        )
            writer.WriteNumberValue(number);
        else
            writer.WriteStringValue(text);
    }
}
