using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>Reads the stored status of a source.</summary>
internal static class ReportedStatus
{
    /// <param name="source">A GitSource, or the reconciler's own source, whose status is in a ConfigMap.</param>
    /// <returns>Null if the source has no status.</returns>
    public static GitSourceStatus? Find(ResourceKey source, WatchCaches caches)
    {
        var stored = FindCached(ResourceKinds.ObjectOf(source), caches);
        if (stored is null && FindCached(RepositoryConfigMap.KeyIn(source.Namespace), caches) is { } configMap)
            stored = OwnRepository.ToSource(configMap, source.Name);
        return stored is null ? null : ResourceJson.TryRead<GitSource>(stored.Json)?.Status;
    }

    private static KubeObject? FindCached(ObjectKey key, WatchCaches caches) =>
        caches.Find(key.Type)?.Snapshot.GetValueOrDefault(key);
}
