namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// Removes the fields that a manager applied before, no longer applies, and shares with no other manager.
/// </summary>
internal static class FieldPruner
{
    /// <param name="merged">The merged object, which is modified in place.</param>
    /// <param name="previouslyOwned">The fields that the manager owned before.</param>
    /// <param name="owned">The fields that any manager owns now.</param>
    public static void Prune(
        JsonNode? merged,
        FieldSet previouslyOwned,
        FieldSet owned,
        FieldRules rules,
        string path = ""
    )
    {
        foreach (var child in rules.ChildrenOf(merged, path) ?? [])
        {
            if (previouslyOwned[child.Step] is not { } previous)
                continue;
            if (owned[child.Step] is { } kept)
                Prune(child.Value, previous, kept, rules, child.Path);
            else if (merged is JsonArray list)
                list.Remove(child.Value);
            else
                merged!.AsObject().Remove(child.Step[2..]);
        }
    }
}
