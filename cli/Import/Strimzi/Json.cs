using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi;

/// <summary>
/// Builds the JSON of manifests. Each method omits null values, and returns null if no value is left, so that absent
/// input produces no empty objects or lists.
/// </summary>
internal static class Json
{
    public static JsonObject? Object(params IEnumerable<(string Name, JsonNode? Value)> fields)
    {
        var json = new JsonObject().With(fields);
        return json.Count > 0 ? json : null;
    }

    /// <summary>Returns an object with the keys of the entries and their converted values.</summary>
    public static JsonObject? Map(IEnumerable<InputField> entries, Func<InputField, JsonNode?> convert) =>
        Object(entries.Select(entry => (entry.Name, convert(entry))));

    /// <summary>Copies fields that keep their names. Returns null if none of them has a value.</summary>
    public static JsonObject? Copy(InputField owner, params IEnumerable<string> names) =>
        Object(names.Select(name => (name, owner[name].Copy())));

    public static JsonArray? List(params IEnumerable<JsonNode?> items)
    {
        JsonNode?[] present = [.. items.Where(item => item is not null)];
        return present.Length > 0 ? new JsonArray(present) : null;
    }

    /// <summary>Sets the fields whose value is not null, and returns the same object.</summary>
    public static JsonObject With(this JsonObject json, params IEnumerable<(string Name, JsonNode? Value)> fields)
    {
        foreach (var (name, value) in fields.Where(field => field.Value is not null))
            json[name] = value;
        return json;
    }

    /// <summary>Returns <c>{secretKeyRef: {name, key}}</c>.</summary>
    public static JsonObject? SecretValue(JsonNode? name, JsonNode? key) =>
        Object(("secretKeyRef", Object(("name", name), ("key", key))));
}
