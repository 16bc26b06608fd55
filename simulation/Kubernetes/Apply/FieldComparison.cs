using System.Text.Json.Nodes;

namespace GitOpsKafka.Simulation.Kubernetes.Apply;

/// <summary>The fields that differ between two versions of an object.</summary>
/// <param name="Written">The fields that were added or changed.</param>
internal sealed record FieldComparison(FieldSet Written, FieldSet Removed)
{
    public static FieldComparison Between(JsonNode? before, JsonNode? after, FieldRules rules)
    {
        var (written, removed) = Compare(before ?? new JsonObject(), after, rules, "");
        return new FieldComparison(written, removed);
    }

    private static (FieldSet Written, FieldSet Removed) Compare(
        JsonNode? before,
        JsonNode? after,
        FieldRules rules,
        string path
    ) =>
        (before, after) switch
        {
            (JsonObject old, JsonObject current) when !rules.IsAtomic(path) => CompareChildren(
                old.Select(field => ("f:" + field.Key, field.Value)),
                current.Select(field => ("f:" + field.Key, field.Value)),
                rules,
                step => $"{path}.{step[2..]}"
            ),
            (JsonArray old, JsonArray current) when rules.MergeKeysOf(path) is { } keys => CompareChildren(
                Items(old, keys, path),
                Items(current, keys, path),
                rules,
                _ => path
            ),
            _ when JsonNode.DeepEquals(before, after) => (new FieldSet(), new FieldSet()),
            _ => (Leaf(), new FieldSet()),
        };

    private static (FieldSet Written, FieldSet Removed) CompareChildren(
        IEnumerable<(string Step, JsonNode? Value)> before,
        IEnumerable<(string Step, JsonNode? Value)> after,
        FieldRules rules,
        Func<string, string> pathOf
    )
    {
        var (written, removed) = (new FieldSet(), new FieldSet());
        var old = before.ToDictionary(field => field.Step, field => field.Value, StringComparer.Ordinal);
        foreach (var (step, value) in after)
        {
            if (!old.Remove(step, out var oldValue))
            {
                written.Put(step, AllFields(step, value, rules, pathOf(step)));
                continue;
            }

            var (writtenBelow, removedBelow) = Compare(oldValue, value, rules, pathOf(step));
            written.Put(step, writtenBelow);
            removed.Put(step, removedBelow);
        }

        foreach (var (step, value) in old)
            removed.Put(step, AllFields(step, value, rules, pathOf(step)));
        return (written, removed);
    }

    private static IEnumerable<(string Step, JsonNode? Value)> Items(JsonArray list, string[] keys, string path) =>
        ListItems.Of(list, keys, path).Select(item => (item.Step, (JsonNode?)item.Item));

    private static FieldSet AllFields(string step, JsonNode? value, FieldRules rules, string path)
    {
        var set = step.StartsWith("v:", StringComparison.Ordinal) ? Leaf() : FieldSets.Of(value, rules, path);
        if (step.StartsWith("k:", StringComparison.Ordinal))
            set.MarkAsMember();
        return set;
    }

    private static FieldSet Leaf()
    {
        var leaf = new FieldSet();
        leaf.MarkAsMember();
        return leaf;
    }
}
