namespace GitOpsKafka.Core.Planning.Deletions;

/// <summary>The Secret of a deleted resource that stays with the volumes of its cluster. Pure.</summary>
public static class RetainedSecrets
{
    /// <summary>Returns the name of the resource that may use the Secret again, or null if it is not retained.</summary>
    public static string? FormerOwnerOf(KubeObject secret) =>
        OwnerReference.AllOf(secret).Any() ? null : secret.Annotation(MetadataKeys.RetainedFor);

    /// <summary>Returns the apply that replaces the owner with an annotation, which the next ordinary apply removes.</summary>
    public static KubeObject Retain(KubeObject secret, string owner)
    {
        var applied = ManagedFields.AppliedByUs(secret).Select(ManagedFields.OwnedFields).ToList();
        var json = secret
            .ToApplyPatch("metadata", new JsonObject { ["resourceVersion"] = secret.ResourceVersion })
            .ToNode();
        json["metadata"]!["labels"] = Applied("metadata", "labels");
        json["metadata"]!["annotations"] = Applied("metadata", "annotations");
        json["metadata"]!["annotations"]![MetadataKeys.RetainedFor] = owner;
        json["data"] = Applied("data");
        return KubeObject.Of(secret.Key.Type, json);

        JsonObject Applied(params string[] path) =>
            new(
                from entry in secret.At(path)?.EnumerateObject().ToList() ?? []
                let field = path.Append(entry.Name).Select(name => $"f:{name}").ToArray()
                where applied.Exists(fields => fields.At(field) is not null)
                select KeyValuePair.Create(entry.Name, (JsonNode?)entry.Value.GetString())
            );
    }
}
