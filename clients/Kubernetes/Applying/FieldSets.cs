namespace GitOpsKafka.Clients.Kubernetes.Applying;

/// <summary>
/// Navigates the <c>fieldsV1</c> sets of several field managers at once. A result has one set for each manager that
/// owns the field or a part of it. Pure. Source: sigs.k8s.io/structured-merge-diff/v4/fieldpath.
/// </summary>
internal static class FieldSets
{
    private const string ItemPrefix = "k:";

    /// <summary>Returns the sets of a nested field.</summary>
    public static List<JsonNode?> Descend(List<JsonNode?> sets, params string[] path) =>
        [
            .. sets.Select(fields => path.Aggregate(fields, (node, name) => (node as JsonObject)?[$"f:{name}"]))
                .OfType<JsonNode>(),
        ];

    /// <summary>Returns the sets of the list item whose key has the value.</summary>
    public static List<JsonNode?> Select(List<JsonNode?> sets, string key, JsonNode? value) =>
        [
            .. from fields in sets
            from item in fields!.AsObject()
            where item.Key.StartsWith(ItemPrefix, StringComparison.Ordinal)
            where JsonNode.DeepEquals(JsonNode.Parse(item.Key[ItemPrefix.Length..])![key], value)
            select item.Value,
        ];
}
