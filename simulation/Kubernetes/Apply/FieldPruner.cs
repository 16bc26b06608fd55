using System.Text.Json.Nodes;

namespace GitOpsKafka.Simulation.Kubernetes.Apply;

/// <summary>
/// Removes the fields that a manager applied before, no longer applies, and shares with no other manager.
/// </summary>
internal static class FieldPruner
{
    /// <param name="merged">The merged object, which is modified in place.</param>
    /// <param name="previouslyOwned">The fields that the manager owned before.</param>
    /// <param name="owned">The fields that any manager owns now.</param>
    public static void Prune(
        JsonNode merged,
        FieldSet previouslyOwned,
        FieldSet owned,
        FieldRules rules,
        string path = ""
    )
    {
        switch (merged)
        {
            case JsonObject map:
                PruneObject(map, previouslyOwned, owned, rules, path);
                break;
            case JsonArray list when rules.MergeKeysOf(path) is { } keys:
                PruneList(list, keys, previouslyOwned, owned, rules, path);
                break;
        }
    }

    private static void PruneObject(
        JsonObject map,
        FieldSet previouslyOwned,
        FieldSet owned,
        FieldRules rules,
        string path
    )
    {
        foreach (var (step, child) in previouslyOwned.Children)
        {
            var name = step[2..];
            if (owned[step] is not { } kept)
                map.Remove(name);
            else if (map[name] is { } value)
                Prune(value, child, kept, rules, $"{path}.{name}");
        }
    }

    private static void PruneList(
        JsonArray list,
        string[] keys,
        FieldSet previouslyOwned,
        FieldSet owned,
        FieldRules rules,
        string path
    )
    {
        foreach (var (step, item) in ListItems.Of(list, keys, path))
        {
            if (previouslyOwned[step] is not { } child)
                continue;
            if (owned[step] is not { } kept)
                list.Remove(item);
            else
                Prune(item, child, kept, rules, path);
        }
    }
}
