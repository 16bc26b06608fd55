namespace GitOpsKafka.Core.Resources;

/// <summary>Renders a ConfigMap that stores state for a resource, and is deleted with that resource. Pure.</summary>
public static class StateConfigMap
{
    /// <param name="stored">The ConfigMap to replace, or null. The write fails if it was modified since.</param>
    public static KubeObject Render(
        ObjectKey key,
        (ResourceKey Key, string? Uid) owner,
        JsonObject data,
        KubeObject? stored,
        JsonObject? labels = null
    )
    {
        var metadata = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace };
        if (labels is not null)
            metadata["labels"] = labels;
        var reference = new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = owner.Key.Kind,
            ["name"] = owner.Key.Name,
            ["uid"] = owner.Uid,
        };
        metadata["ownerReferences"] = new JsonArray(reference);
        if (stored is not null)
            metadata["resourceVersion"] = stored.ResourceVersion;
        var json = key.Type.NewObject(metadata);
        json["data"] = data;
        return KubeObject.Of(key.Type, json);
    }
}
