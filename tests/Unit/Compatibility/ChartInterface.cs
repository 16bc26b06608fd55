using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>Lists the values that the schema of the Helm chart accepts.</summary>
internal static class ChartInterface
{
    public static string Folder { get; } = Path.Combine(Checkout.Root, "manifests", "chart");

    public static IEnumerable<string> List() =>
        Values(JsonNode.Parse(File.ReadAllText(Path.Combine(Folder, "values.schema.json")))!, "");

    private static IEnumerable<string> Values(JsonNode schema, string path)
    {
        if (schema["$ref"] is { } reference)
            return Values(schema.Root["definitions"]![reference.ToString().Split('/')[^1]]!, path);
        if (schema["properties"] is JsonObject properties)
            return properties.SelectMany(property => Values(property.Value!, $"{path}.{property.Key}"));
        if (schema["enum"] is JsonArray allowed)
            return allowed.Select(value => $"value {path}={value}");
        return schema["items"] is { } items ? Values(items, $"{path}[]") : [$"value {path}"];
    }
}
