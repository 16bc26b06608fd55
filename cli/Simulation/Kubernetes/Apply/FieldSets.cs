namespace GitOpsKafka.Cli.Simulation.Kubernetes.Apply;

/// <summary>
/// Extracts the field set of an applied configuration: leaves, atomic values, keyed list items and empty maps.
/// </summary>
internal static class FieldSets
{
    private static readonly string[] SystemMetadata =
    [
        "f:name",
        "f:namespace",
        "f:creationTimestamp",
        "f:selfLink",
        "f:uid",
        "f:generation",
        "f:managedFields",
        "f:resourceVersion",
        "f:generateName",
        "f:deletionTimestamp",
    ];

    /// <exception cref="FormatException">A keyed list has an item without a key, or duplicate keys.</exception>
    public static FieldSet Of(JsonNode? value, FieldRules rules, string path = "")
    {
        var set = new FieldSet();
        foreach (var child in rules.ChildrenOf(value, path) ?? [])
            set.Put(child.Step, OfChild(child, rules));
        if (set.IsEmpty)
            set.MarkAsMember();
        return set;
    }

    /// <summary>Returns the fields below a child. An item of a list is also a member itself.</summary>
    public static FieldSet OfChild(ChildField child, FieldRules rules)
    {
        var set = Of(child.Value, rules, child.Path);
        if (child.IsItem)
            set.MarkAsMember();
        return set;
    }

    /// <summary>
    /// Removes the fields that no manager owns: the identity of the object and the fields that the server sets.
    /// </summary>
    public static FieldSet WithoutSystemFields(FieldSet set)
    {
        var rest = new FieldSet();
        foreach (var (step, child) in set.Children.Where(child => child.Key is not ("f:apiVersion" or "f:kind")))
            rest.Put(step, step == "f:metadata" ? WithoutSystemMetadata(child) : child);
        return rest;
    }

    private static FieldSet WithoutSystemMetadata(FieldSet metadata)
    {
        var rest = new FieldSet();
        foreach (var (step, child) in metadata.Children.Where(child => !SystemMetadata.Contains(child.Key)))
            rest.Put(step, child);
        return rest;
    }
}
