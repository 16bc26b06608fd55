namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>The fields that differ between two versions of an object.</summary>
/// <param name="Written">The fields that were added or changed.</param>
internal sealed record FieldComparison(FieldSet Written, FieldSet Removed)
{
    public static FieldComparison Between(JsonNode? before, JsonNode? after, FieldRules rules) =>
        Compare(before ?? new JsonObject(), after, rules, "");

    private static FieldComparison Compare(JsonNode? before, JsonNode? after, FieldRules rules, string path)
    {
        var changes = new FieldComparison(new FieldSet(), new FieldSet());
        if (before?.GetType() != after?.GetType() || rules.ChildrenOf(before, path) is not { } earlier)
        {
            if (!JsonNode.DeepEquals(before, after))
                changes.Written.MarkAsMember();
            return changes;
        }

        var unmatched = earlier.ToDictionary(child => child.Step, StringComparer.Ordinal);
        foreach (var child in rules.ChildrenOf(after, path)!)
        {
            if (!unmatched.Remove(child.Step, out var old))
            {
                changes.Written.Put(child.Step, FieldSets.OfChild(child, rules));
                continue;
            }

            var below = Compare(old.Value, child.Value, rules, child.Path);
            changes.Written.Put(child.Step, below.Written);
            changes.Removed.Put(child.Step, below.Removed);
        }

        foreach (var child in unmatched.Values)
            changes.Removed.Put(child.Step, FieldSets.OfChild(child, rules));
        return changes;
    }
}
