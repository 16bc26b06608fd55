namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Observes the live state of one resource directly from the API server, because a cache may lag behind this
/// worker's own writes. Thread-safe.
/// </summary>
internal sealed class UncachedObserver(IKubernetesApi kubernetes)
{
    /// <returns>The live resource; null if it does not exist.</returns>
    public Task<KubeObject?> GetLiveAsync(ResourceKey key, CancellationToken cancellationToken) =>
        kubernetes.GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);

    public async Task<bool> ExistsAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetLiveAsync(key, cancellationToken) is not null;

    /// <summary>Returns whether the resource exists and is terminating.</summary>
    public async Task<bool> IsBeingDeletedAsync(ResourceKey key, CancellationToken cancellationToken) =>
        await GetLiveAsync(key, cancellationToken) is { IsTerminating: true };

    /// <summary>Observes some resources, together with the objects that were generated for a workload.</summary>
    /// <param name="resources">Resources of different kinds.</param>
    /// <param name="generated">The types of the objects, which all count as observed.</param>
    public async Task<ObservedState> ObserveAsync(
        IEnumerable<ResourceKey> resources,
        ImmutableArray<ResourceType> generated,
        string @namespace,
        string selector,
        CancellationToken cancellationToken
    )
    {
        var keys = resources.Select(ResourceKinds.ObjectOf).ToList();
        var found = Task.WhenAll(keys.Select(key => kubernetes.GetAsync(key, cancellationToken)));
        var lists = await Task.WhenAll(
            generated.Select(type => kubernetes.ListAsync(type, @namespace, selector, cancellationToken))
        );
        return ToObservedState(
            [.. (await found).OfType<KubeObject>(), .. lists.SelectMany(list => list.Items)],
            [.. keys.Select(key => key.Type), .. generated]
        );
    }

    /// <summary>Returns an observation of one object.</summary>
    /// <param name="live">The object; null if it does not exist.</param>
    public static ObservedState ToObservedState(ObjectKey key, KubeObject? live)
    {
        var objects = ImmutableDictionary<ObjectKey, KubeObject>.Empty;
        return new(ObservedState.Unknown.Objects.Add(key.Type, live is null ? objects : objects.Add(key, live)));
    }

    /// <summary>Returns an observation in which the given types have exactly the given objects.</summary>
    public static ObservedState ToObservedState(IEnumerable<KubeObject> objects, IEnumerable<ResourceType> types)
    {
        var byType = objects.ToLookup(found => found.Key.Type);
        return new(
            types.ToImmutableDictionary(type => type, type => byType[type].ToImmutableDictionary(found => found.Key))
        );
    }
}
