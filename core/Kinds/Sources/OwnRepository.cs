namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>
/// Converts between the <see cref="RepositoryConfigMap"/> and a GitSource, so that the same code reports and reads
/// the status of every source. Pure.
/// </summary>
public static class OwnRepository
{
    /// <summary>Returns a GitSource that has the metadata and the status in the ConfigMap, and an empty spec.</summary>
    /// <param name="name">The name of the source. The status of a source with another name is omitted.</param>
    public static KubeObject ToSource(KubeObject configMap, string name)
    {
        var metadata = configMap.ToNode()["metadata"]!.DeepClone().AsObject();
        metadata["name"] = name;
        metadata["generation"] = 1;
        var source = ResourceKinds.Sources.NewObject(metadata);
        source["spec"] = new JsonObject();
        if (RepositoryConfigMap.SourceNameOf(configMap) == name && ReadStatus(configMap) is { } status)
            source["status"] = JsonSerializer.SerializeToNode(status, ResourceJson.Options);
        return KubeObject.Of(ResourceKinds.Sources, source);
    }

    /// <summary>Returns the object to apply. Its UID prevents the apply from recreating a deleted ConfigMap.</summary>
    public static KubeObject ToApplyPatch(KubeObject configMap, string name, GitSourceStatus status) =>
        configMap.ToApplyPatch(
            "data",
            new JsonObject
            {
                [RepositoryConfigMap.NameKey] = name,
                [RepositoryConfigMap.StatusKey] = JsonSerializer.Serialize(status, ResourceJson.Options),
            }
        );

    private static bool IsComplete(Condition? condition) =>
        condition is { Type: not null, Status: not null, Reason: not null, Message: not null };

    private static bool IsComplete(MissingResources? group) =>
        group is { Namespace: not null, Kind: not null, Reason: not null, Names: not null };

    private static GitSourceStatus? ReadStatus(KubeObject configMap)
    {
        try
        {
            var status = configMap.At("data", RepositoryConfigMap.StatusKey)?.GetString() is { } json
                ? JsonSerializer.Deserialize<GitSourceStatus>(json, ResourceJson.Options)
                : null;
            return status?.Conditions?.All(IsComplete) == true && (status.Missing ?? []).All(IsComplete)
                ? status
                : null;
        }
        catch (JsonException)
        {
            // No schema validates a ConfigMap. The reconciler replaces a status that a manual edit has corrupted.
            return null;
        }
    }
}
