using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Queries.Sources;

/// <summary>
/// Finds resources and their sources. It treats the reconciler's own repository as a GitSource. Failed requests throw
/// <see cref="KubernetesApiException"/>. Thread-safe.
/// </summary>
public sealed class ResourceLocator(IKubernetesApi api)
{
    /// <summary>The namespace in which GitOpsKafka is installed by default.</summary>
    public const string InstallationNamespace = "gitopskafka";

    /// <summary>The name that the installation gives to its source by default.</summary>
    public const string DefaultSourceName = "platform";

    /// <summary>The length of a source label that was shortened and ends with a hash.</summary>
    private const int HashedLabelLength = 63;

    /// <returns>Null if the resource does not exist.</returns>
    public async Task<LiveResource?> FindAsync(ResourceKey key, CancellationToken cancellationToken)
    {
        if (await api.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken) is { } live)
            return new LiveResource(live, live);
        if (key.Kind != GitSource.KindName)
            return null;
        var own = await FindOwnRepositoryAsync(key.Namespace, cancellationToken);
        return own?.Key == key ? own : null;
    }

    /// <returns>Null if no reconciler in the namespace has reported a repository of its own.</returns>
    public async Task<LiveResource?> FindOwnRepositoryAsync(string @namespace, CancellationToken cancellationToken)
    {
        var configMap = await api.GetAsync(RepositoryConfigMap.KeyIn(@namespace), cancellationToken);
        return configMap is null || InstallationObjects.IsForeignState(configMap) ? null : ToOwnRepository(configMap);
    }

    /// <returns>Null if no reconciler has written a valid source name to the ConfigMap.</returns>
    public static LiveResource? ToOwnRepository(KubeObject configMap)
    {
        if (RepositoryConfigMap.SourceNameOf(configMap) is not { } name)
            return null;
        var isValidName = ResourceKey.TryOf(GitSource.KindName, configMap.Key.Namespace, name) is not null;
        return isValidName ? new LiveResource(OwnRepository.ToSource(configMap, name), configMap) : null;
    }

    /// <summary>Returns the sources in a namespace, sorted by name.</summary>
    public async Task<List<LiveResource>> ListSourcesAsync(string @namespace, CancellationToken cancellationToken)
    {
        var list = await api.ListAsync(ResourceKinds.Sources, @namespace, null, cancellationToken);
        var sources = list.Items.Select(live => new LiveResource(live, live)).ToList();
        if (await FindOwnRepositoryAsync(@namespace, cancellationToken) is { } own)
            sources.Add(own);
        return [.. sources.DistinctBy(source => source.Key).OrderBy(source => source.Key)];
    }

    /// <summary>Returns the source that applied a resource. Its object may not exist.</summary>
    /// <returns>Null if the resource is not managed by Git, or if its label names no known source.</returns>
    public async Task<ResourceKey?> FindSourceOfAsync(KubeObject live, CancellationToken cancellationToken)
    {
        if (live.Label(MetadataKeys.Source) is not { } label)
            return null;
        var parts = label.Split('_', 2);
        var labeledNamespace = parts.Length == 2 ? parts[0] : InstallationNamespace;
        if (label.Length < HashedLabelLength)
            return ResourceKey.TryOf(GitSource.KindName, labeledNamespace, parts[^1]);
        foreach (var @namespace in new[] { live.Key.Namespace, InstallationNamespace, labeledNamespace }.Distinct())
        {
            var sources = await ListSourcesAsync(@namespace, cancellationToken);
            if (sources.Find(source => MetadataKeys.SourceLabelOf(source.Key) == label) is { } found)
                return found.Key;
        }

        return null;
    }
}
