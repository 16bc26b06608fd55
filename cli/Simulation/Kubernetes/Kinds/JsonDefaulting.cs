namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>JSON helpers for setting defaults.</summary>
internal static class JsonDefaulting
{
    /// <summary>Sets the field if it is missing or null.</summary>
    public static void SetDefault(this JsonObject json, string name, JsonNode? value)
    {
        if (json[name] is null)
            json[name] = value;
    }

    /// <summary>Returns the object in the field, and creates it if it is missing.</summary>
    public static JsonObject GetOrAddObject(this JsonObject json, string name)
    {
        if (json[name] is not JsonObject child)
            json[name] = child = [];
        return child;
    }

    /// <summary>Returns the objects in a list field, or none if the field is not a list.</summary>
    public static IEnumerable<JsonObject> ObjectsIn(this JsonObject json, string name) =>
        (json[name] as JsonArray ?? []).OfType<JsonObject>();

    public static string? Text(this JsonObject json, string name) =>
        json[name] is JsonValue value && value.TryGetValue<string>(out var text) ? text : null;

    public static int Number(this JsonObject json, string name, int fallback = 0) =>
        json[name] is JsonValue value && value.TryGetValue<int>(out var number) ? number : fallback;
}
