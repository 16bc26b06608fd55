using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Reconciler.Sources;

/// <summary>Finds a source with the status that an earlier process has reported. Pure.</summary>
internal static class StoredSource
{
    /// <param name="source">A GitSource, or the reconciler's own source, whose status is in a ConfigMap.</param>
    /// <returns>Null if neither object exists.</returns>
    public static KubeObject? Find(ResourceKey source, ObservedState observed)
    {
        if (observed.Find(ResourceKinds.ObjectOf(source)) is { } live)
            return live;
        var configMap = observed.Find(RepositoryConfigMap.KeyIn(source.Namespace));
        return configMap is null ? null : OwnRepository.ToSource(configMap, source.Name);
    }

    /// <returns>Null if the source has no status.</returns>
    public static GitSourceStatus? FindStatus(ResourceKey source, ObservedState observed) =>
        Find(source, observed) is { } stored ? ResourceJson.TryRead<GitSource>(stored.Json)?.Status : null;
}
