using System.Text.Encodings.Web;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Import.Writing;

/// <summary>
/// Puts a manifest into the form that a person would write: fields in the order of the schema, sorted map keys, and no
/// nulls, defaults, empty lists or empty maps. An empty object such as <c>tls: {}</c> is kept, because it has a
/// meaning. Unknown fields are kept for validation to report. Pure.
/// </summary>
internal static class ManifestTidier
{
    /// <summary>Tools that read YAML numbers as 64-bit floats represent integers up to this value exactly.</summary>
    private const long MaxExactInteger = 1L << 53;

    private static readonly JsonSerializerOptions Options = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static JsonElement Tidy(ImportedManifest manifest)
    {
        var metadata = new JsonObject { ["name"] = manifest.Name, ["namespace"] = manifest.Namespace };
        if (manifest.Labels.Count > 0)
            metadata["labels"] = Sorted(manifest.Labels, text => text);
        if (manifest.Annotations.Count > 0)
            metadata["annotations"] = Sorted(manifest.Annotations, text => text);

        var kind = ResourceKinds.Get(manifest.Kind);
        var json = kind.Type.NewObject(metadata);
        json["spec"] = TidyValue(KindSchema.Of(kind).Spec, manifest.Spec);
        return JsonSerializer.SerializeToElement(json, Options);
    }

    private static JsonNode? TidyValue(SchemaNode? schema, JsonNode? value) =>
        (schema, value) switch
        {
            (SchemaNode.Object fields, JsonObject json) => TidyObject(fields, json),
            (SchemaNode.Map map, JsonObject json) => Sorted(json, entry => TidyValue(map.Values, entry)),
            (SchemaNode.List list, JsonArray items) => new JsonArray([
                .. items.Select(item => TidyValue(list.Items, item)),
            ]),
            (SchemaNode.Setting, JsonValue setting) when setting.TryGetValue<string>(out var text) => TidySetting(text),
            _ => value?.DeepClone(),
        };

    private static JsonObject Sorted<T>(IEnumerable<KeyValuePair<string, T>> map, Func<T, JsonNode?> convert) =>
        new(
            map.OrderBy(entry => entry.Key, StringComparer.Ordinal)
                .Select(entry => KeyValuePair.Create(entry.Key, convert(entry.Value)))
        );

    private static JsonObject TidyObject(SchemaNode.Object schema, JsonObject json)
    {
        var tidied = new JsonObject();
        foreach (var property in schema.Properties)
        {
            if (json[property.Name] is { } value && !IsRedundant(property, value))
                tidied[property.Name] = TidyValue(property.Node, value);
        }

        foreach (var (name, value) in json)
        {
            if (value is not null && schema.Find(name) is null)
                tidied[name] = value.DeepClone();
        }

        return tidied;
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

    /// <summary>Returns a number or a boolean without quotes only if that leaves its text unchanged.</summary>
    private static JsonValue TidySetting(string text)
    {
        if (text is "true" or "false")
            return JsonValue.Create(text == "true");
        var isNumber =
            long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            && number is > -MaxExactInteger and < MaxExactInteger
            && number.ToString(CultureInfo.InvariantCulture) == text;
        return isNumber ? JsonValue.Create(number) : JsonValue.Create(text);
    }
}
