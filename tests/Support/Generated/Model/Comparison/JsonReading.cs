namespace GitOpsKafka.Tests.Support.Generated.Model.Comparison;

/// <summary>Reads the objects of a snapshot. Any part of a path may be absent, and so may the object.</summary>
internal static class JsonReading
{
    /// <summary>Returns an object of the snapshot, or an undefined element if it does not exist.</summary>
    public static JsonElement Get(this PlatformSnapshot snapshot, string name) =>
        snapshot.Objects.GetValueOrDefault(name);

    /// <summary>Returns the objects whose names start with a prefix, such as <c>kubernetes/Pod/</c>.</summary>
    public static IEnumerable<KeyValuePair<string, JsonElement>> Under(this PlatformSnapshot snapshot, string prefix) =>
        snapshot.Objects.Where(entry => entry.Key.StartsWith(prefix, StringComparison.Ordinal));

    public static bool Exists(this JsonElement json) =>
        json.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null);

    public static JsonElement Field(this JsonElement json, params ReadOnlySpan<string> path)
    {
        foreach (var name in path)
        {
            if (json.ValueKind != JsonValueKind.Object || !json.TryGetProperty(name, out json))
                return default;
        }

        return json;
    }

    /// <summary>Returns a string without its quotes, any other value as JSON, and null for an absent value.</summary>
    public static string? TextAt(this JsonElement json, params ReadOnlySpan<string> path)
    {
        var value = json.Field(path);
        if (!value.Exists())
            return null;
        return value.ValueKind == JsonValueKind.String ? value.GetString() : value.GetRawText();
    }

    public static long? Number(this JsonElement json, params ReadOnlySpan<string> path) =>
        long.TryParse(json.TextAt(path), out var number) ? number : null;

    public static List<JsonElement> Items(this JsonElement json, params ReadOnlySpan<string> path) =>
        json.Field(path) is { ValueKind: JsonValueKind.Array } list ? [.. list.EnumerateArray()] : [];

    /// <summary>Returns the entries of a map, with each value as <see cref="TextAt"/> returns it.</summary>
    public static Dictionary<string, string?> Entries(this JsonElement json, params ReadOnlySpan<string> path) =>
        json.Field(path) is { ValueKind: JsonValueKind.Object } map
            ? map.EnumerateObject().ToDictionary(entry => entry.Name, entry => entry.Value.TextAt())
            : [];

    public static JsonElement Condition(this JsonElement json, string type) =>
        json.Items("status", "conditions").Find(condition => condition.TextAt("type") == type);

    public static bool HasCondition(this JsonElement json, string type) =>
        json.Condition(type).TextAt("status") == "True";
}
