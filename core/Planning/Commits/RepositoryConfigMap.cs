namespace GitOpsKafka.Core.Planning.Commits;

/// <summary>
/// The ConfigMap that represents the repository in the reconciler's configuration, which has no resource of its own.
/// The reconciler writes the name and the status of the source to it, and users annotate it as they would a GitSource.
/// It has the label <see cref="MetadataKeys.Cluster"/>, so it needs no watch of its own. Pure.
/// </summary>
public static class RepositoryConfigMap
{
    public const string Name = "gitopskafka-repository";

    /// <summary>The value of its label <see cref="MetadataKeys.Cluster"/>.</summary>
    public const string ClusterLabel = "repository.gitopskafka";

    /// <summary>The data key with the name of the source.</summary>
    public const string NameKey = "name";

    /// <summary>The data key with the status of the source, as JSON.</summary>
    public const string StatusKey = "status";

    public static ObjectKey KeyIn(string @namespace) => new(ResourceType.ConfigMaps, @namespace, Name);

    /// <summary>Returns the name of the source, or null if no reconciler has written to the ConfigMap.</summary>
    public static string? SourceNameOf(KubeObject configMap) => configMap.At("data", NameKey)?.GetString();
}
