namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// Merges an applied configuration into a live object. Maps and keyed lists are merged field by field, and all other
/// values are replaced.
/// </summary>
internal static class FieldMerger
{
    /// <returns>A new value. Neither argument is modified.</returns>
    public static JsonNode? Merge(JsonNode? live, JsonNode? config, FieldRules rules, string path = "") =>
        (live, config) switch
        {
            (JsonObject liveValue, JsonObject appliedValue) when !rules.IsAtomic(path) => MergeObjects(
                liveValue,
                appliedValue,
                rules,
                path
            ),
            (JsonArray liveValue, JsonArray appliedValue) when rules.MergeKeysOf(path) is { } keys => MergeLists(
                liveValue,
                appliedValue,
                keys,
                rules,
                path
            ),
            _ => config?.DeepClone(),
        };

    private static JsonObject MergeObjects(JsonObject live, JsonObject config, FieldRules rules, string path)
    {
        var merged = new JsonObject();
        foreach (var (name, value) in live)
            merged[name] = config.TryGetPropertyValue(name, out var appliedValue)
                ? Merge(value, appliedValue, rules, $"{path}.{name}")
                : value?.DeepClone();
        foreach (var (name, value) in config.Where(field => !live.ContainsKey(field.Key)))
            merged[name] = value?.DeepClone();
        return merged;
    }

    /// <summary>
    /// Merges a keyed list in the order of the configuration. An item that only the live object has stays in front of
    /// the item that it preceded.
    /// </summary>
    private static JsonArray MergeLists(JsonArray live, JsonArray config, string[] keys, FieldRules rules, string path)
    {
        var liveItems = ListItems.Of(live, keys, path);
        var appliedItems = ListItems.Of(config, keys, path);
        var appliedSteps = appliedItems.Select(item => item.Step).ToHashSet(StringComparer.Ordinal);
        var merged = new JsonArray();
        var next = 0;
        foreach (var (step, item) in appliedItems)
        {
            for (; next < liveItems.Count && !appliedSteps.Contains(liveItems[next].Step); next++)
                merged.Add(liveItems[next].Item.DeepClone());
            if (next < liveItems.Count && liveItems[next].Step == step)
                next++;
            var liveItem = liveItems.Find(candidate => candidate.Step == step).Item;
            merged.Add(liveItem is null ? item.DeepClone() : Merge(liveItem, item, rules, path));
        }

        foreach (var (_, item) in liveItems.Skip(next).Where(item => !appliedSteps.Contains(item.Step)))
            merged.Add(item.DeepClone());
        return merged;
    }
}
