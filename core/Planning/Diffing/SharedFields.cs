namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Ends the shared ownership of the fields that a commit removes from a resource. After an adoption, the tool that
/// created the resource still owns each unchanged field, so server-side apply would keep it. Pure. Source:
/// https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management.
/// </summary>
public static class SharedFields
{
    /// <returns>The new <c>metadata.managedFields</c>, or null if no removed field is shared.</returns>
    public static JsonArray? Release(KubeObject live, KubeObject desired)
    {
        var ours = ManagedFields
            .AppliedByUs(live)
            .Select(entry => JsonObject.Create(entry)!["fieldsV1"])
            .FirstOrDefault();
        if (ours is null || !FieldOwners.IsSpecShared(live))
            return null;

        var entries = live.ToNode()["metadata"]!["managedFields"]!.AsArray();
        var kept = WithReplicas(desired);
        var hasChanged = false;
        foreach (var entry in entries.OfType<JsonObject>())
        {
            // A manager without a field of the spec has only made a request, such as a suspension.
            if (
                entry["fieldsV1"] is JsonObject theirs
                && theirs.ContainsKey("f:spec")
                && !MetadataKeys.IsAutomated((string?)entry["manager"])
            )
                hasChanged |= Remove(theirs, ours, kept, isUpdate: (string?)entry["operation"] == "Update");
        }

        entries.RemoveAll(entry => entry!["fieldsV1"] is JsonObject { Count: 0 });
        return hasChanged ? entries : null;
    }

    /// <summary>Removing the replica count passes it to its other owner. See <see cref="Autoscaling"/>.</summary>
    private static JsonNode WithReplicas(KubeObject desired)
    {
        JsonNode node = desired.ToNode();
        var path = ResourceKinds.Get(desired.Key.Type.Kind).Scale?.SpecReplicas ?? "";
        foreach (var name in path.Split('.', StringSplitOptions.RemoveEmptyEntries))
        {
            node[name] ??= new JsonObject();
            node = node[name]!;
        }

        return node.Root;
    }

    /// <returns>Whether anything was removed from the field set of the other manager.</returns>
    private static bool Remove(JsonObject theirs, JsonNode ours, JsonNode desired, bool isUpdate)
    {
        var hasChanged = false;
        foreach (var (name, child) in theirs.ToList())
        {
            if (name == "." || child is not JsonObject fields || ours[name] is not { } owned)
                continue;
            if (Find(desired, name) is not { } value)
            {
                if (Overlap(fields, owned, isUpdate))
                    hasChanged |= theirs.Remove(name);
            }
            else if (Remove(fields, owned, value, isUpdate))
            {
                hasChanged = true;
                // An empty set would claim the node itself.
                if (fields.Count == 0)
                    theirs.Remove(name);
            }
        }

        return hasChanged;
    }

    /// <summary>An update also owns the objects that it created, even if Git changed all their values.</summary>
    private static bool Overlap(JsonObject theirs, JsonNode ours, bool isUpdate) =>
        theirs.Count == 0
        || theirs.Any(child =>
            child.Key == "."
                ? isUpdate
                : ours[child.Key] is { } owned && Overlap(child.Value!.AsObject(), owned, isUpdate)
        );

    private static JsonNode? Find(JsonNode desired, string name) =>
        (desired, name[0]) switch
        {
            (JsonObject fields, 'f') => fields[name[2..]],
            (JsonArray items, 'k') => items.FirstOrDefault(item => HasKey(item, JsonNode.Parse(name[2..])!)),
            (JsonArray items, 'v') => items.FirstOrDefault(item =>
                JsonNode.DeepEquals(item, JsonNode.Parse(name[2..]))
            ),
            _ => null,
        };

    private static bool HasKey(JsonNode? item, JsonNode key) =>
        key.AsObject().All(part => JsonNode.DeepEquals(item?[part.Key], part.Value));
}
