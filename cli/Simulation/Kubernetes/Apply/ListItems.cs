namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>Identifies the items of lists that are merged by key or as a set.</summary>
internal static class ListItems
{
    /// <returns>Each item with its <c>fieldsV1</c> step, in list order.</returns>
    /// <exception cref="FormatException">An item has no key, or two items have the same key.</exception>
    public static List<(string Step, JsonNode Item)> Of(JsonArray list, string[] keys, string path)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        var items = new List<(string, JsonNode)>(list.Count);
        foreach (var item in list)
        {
            var step = Step(item, keys, path);
            if (!seen.Add(step))
                throw new FormatException($"{path}: duplicate entries for key {step[2..]}");
            items.Add((step, item!));
        }

        return items;
    }

    private static string Step(JsonNode? item, string[] keys, string path)
    {
        if (keys.Length == 0)
            return "v:" + item!.ToJsonString(JsonSerializerOptions.Default);
        var key = new JsonObject();
        foreach (var name in keys)
            key[name] = KeyValue(item, name)
                ?? throw new FormatException($"{path}: element has no value for key field \"{name}\"");
        return "k:" + key.ToJsonString(JsonSerializerOptions.Default);
    }

    /// <summary>
    /// Returns the value of a key field. A missing key field takes its schema default, which is TCP for
    /// <c>protocol</c>.
    /// </summary>
    private static JsonNode? KeyValue(JsonNode? item, string name) =>
        (item as JsonObject)?[name]?.DeepClone() ?? (name == "protocol" ? JsonValue.Create("TCP") : null);
}
