namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Takes ownership of the pod template and the update strategy of a StatefulSet, as if GitOpsKafka had applied all of
/// their fields. The next apply then removes the fields that it does not specify. This is needed because server-side
/// apply keeps the fields of other managers. kubectl migrates to server-side apply with the same technique.
/// Thread-safe. Source: https://github.com/kubernetes/client-go/blob/master/util/csaupgrade/upgrade.go.
/// </summary>
public static class StatefulSetTakeover
{
    private const string RestartedAtField = "f:" + StatefulSetAdditions.RestartedAt;

    /// <returns>
    /// The new <c>metadata.managedFields</c>, or null if GitOpsKafka does not own any part of the template yet.
    /// </returns>
    public static JsonArray? Of(KubeObject live)
    {
        var entries = ManagedFields
            .Of(live)
            .Select(entry =>
                (
                    IsOurs: ManagedFields.IsAppliedBy(entry, MetadataKeys.FieldManager),
                    Json: JsonObject.Create(entry)!.DeepClone().AsObject()
                )
            )
            .ToList();
        if (
            entries.Find(entry => entry.IsOurs).Json is not { } ours
            || ours["fieldsV1"]?["f:spec"] is not JsonObject spec
            || spec["f:template"] is not JsonObject
        )
            return null;
        foreach (var (_, theirs) in entries.Where(entry => !entry.IsOurs))
        {
            if (RemoveOwnership(theirs, "f:template") is { } template)
                spec["f:template"] = Union(spec["f:template"]!.AsObject(), template);
            RemoveOwnership(theirs, "f:updateStrategy");
        }

        if (StatefulSetAdditions.RollingUpdateOf(live) is { } settings)
            spec["f:updateStrategy"] = new JsonObject
            {
                ["f:type"] = new JsonObject(),
                ["f:rollingUpdate"] = FieldsOf(settings),
            };
        return
        [
            .. entries
                .Select(entry => (JsonNode)entry.Json)
                .Where(entry => entry["fieldsV1"] is JsonObject { Count: > 0 }),
        ];
    }

    /// <summary>
    /// Removes a part of the spec from the fields that an entry owns, and returns it. The entry keeps its restart
    /// annotation.
    /// </summary>
    private static JsonObject? RemoveOwnership(JsonObject entry, string part)
    {
        if (entry["fieldsV1"]?["f:spec"] is not JsonObject spec || spec[part] is not JsonObject taken)
            return null;
        spec.Remove(part);
        if (taken["f:metadata"]?["f:annotations"]?[RestartedAtField] is not null)
            spec[part] = new JsonObject
            {
                ["f:metadata"] = new JsonObject
                {
                    ["f:annotations"] = new JsonObject { [RestartedAtField] = new JsonObject() },
                },
            };
        else if (spec.Count == 0)
            entry["fieldsV1"]!.AsObject().Remove("f:spec");
        return taken;
    }

    private static JsonObject FieldsOf(JsonElement settings) =>
        new(
            settings
                .EnumerateObject()
                .Select(field => KeyValuePair.Create("f:" + field.Name, (JsonNode?)new JsonObject()))
        );

    /// <summary>
    /// Merges two field sets. An empty node means that the node itself is owned. A node with children means that only
    /// if it has a <c>.</c> entry.
    /// </summary>
    private static JsonObject Union(JsonObject first, JsonObject second)
    {
        var union = first.DeepClone().AsObject();
        foreach (var (step, child) in second)
            union[step] = first[step] is JsonObject existing ? Union(existing, child!.AsObject()) : child!.DeepClone();
        if (union.Count > 0 && (first.Count == 0 || second.Count == 0))
            union["."] = new JsonObject();
        return union;
    }
}
