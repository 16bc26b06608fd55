namespace GitOpsKafka.Queries.Resources;

/// <summary>Prints live resources and configuration values without secrets. Pure.</summary>
internal static class RedactedManifest
{
    private static readonly string[] ShownMetadata = ["name", "namespace", "labels", "annotations"];

    /// <summary>The annotations in which GitOpsKafka and kubectl record how a resource was applied.</summary>
    private static readonly string[] OmittedAnnotations =
    [
        .. MetadataKeys.Provenance.Except([MetadataKeys.DeleteAt, MetadataKeys.TakenFrom]),
        "kubectl.kubernetes.io/last-applied-configuration",
    ];

    /// <summary>Returns a resource as YAML, without its status and the metadata that no manifest contains.</summary>
    public static string ToYaml(JsonElement resource)
    {
        var manifest = JsonObject.Create(resource)!;
        manifest.Remove("status");
        var metadata = manifest["metadata"]!.AsObject();
        foreach (var name in metadata.Select(field => field.Key).Except(ShownMetadata).ToList())
            metadata.Remove(name);
        if (metadata["annotations"] is JsonObject annotations)
        {
            foreach (var name in OmittedAnnotations)
                annotations.Remove(name);
            if (annotations.Count == 0)
                metadata.Remove("annotations");
        }
        return YamlText.Write(Redaction.OfManifest(JsonSerializer.SerializeToElement(manifest)));
    }

    /// <summary>Returns the value of a configuration key, or a placeholder if it may be a secret.</summary>
    public static string Value(string key, string value)
    {
        var entry = JsonSerializer.SerializeToElement(new JsonObject { [key] = value });
        return Redaction.OfManifest(entry).GetProperty(key).GetString()!;
    }
}
