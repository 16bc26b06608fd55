using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Queries.Resources;

/// <summary>
/// Reads the resources in the watch caches on behalf of a viewer. Each version of a resource is parsed once, and each
/// snapshot is sorted once. The reconciler's own repository appears as a source. A result can be incomplete, so show
/// <see cref="ProblemOf"/> with it. Thread-safe.
/// </summary>
public sealed class LiveResources(WatchCaches caches)
{
    private static readonly TimeSpan MaxStartupWait = TimeSpan.FromSeconds(10);

    private readonly ConditionalWeakTable<KubeObject, ResourceEntry> _entries = [];
    private readonly ConcurrentDictionary<string, SortedSnapshot> _sorted = new(StringComparer.Ordinal);

    /// <summary>The name of the kind whose resources are sources.</summary>
    public static string SourceKind { get; } =
        ResourceKinds.All.Single(kind => kind.Category == KindCategory.Source).Name;

    /// <summary>Returns the resources of a kind that the viewer may read, sorted by namespace and name.</summary>
    public IEnumerable<ResourceEntry> List(Viewer viewer, string kind)
    {
        IEnumerable<ResourceEntry> entries = Sorted(kind);
        if (kind == SourceKind)
            entries = entries.Concat(OwnRepositories()).DistinctBy(entry => entry.Key).OrderBy(entry => entry.Key);
        return viewer.CanReadInAllNamespaces(kind) ? entries : entries.Where(entry => viewer.CanRead(entry.Key));
    }

    /// <summary>Returns the typed resources of a kind that belong to a parent and that the viewer may read.</summary>
    public IEnumerable<TResource> ChildrenOf<TResource>(Viewer viewer, ResourceKey parent)
        where TResource : Resource =>
        List(viewer, typeof(TResource).Name)
            .Where(entry => entry.Parent == parent)
            .Select(entry => entry.Resource)
            .OfType<TResource>();

    /// <returns>Null if the resource is not in the cache or the viewer may not read it.</returns>
    public ResourceEntry? Find(Viewer viewer, ResourceKey key)
    {
        if (!viewer.CanRead(key))
            return null;
        if (CacheOf(key.Kind)?.Snapshot.GetValueOrDefault(ResourceKinds.ObjectOf(key)) is { } live)
            return EntryOf(live);
        return key.Kind == SourceKind ? OwnRepositories().FirstOrDefault(entry => entry.Key == key) : null;
    }

    /// <summary>Returns whether the viewer sees every resource of a kind in a namespace.</summary>
    public bool IsComplete(Viewer viewer, string kind, string @namespace) =>
        viewer.CanRead(kind, @namespace) && CacheOf(kind) is { IsSynced: true } cache && cache.Scope.Covers(@namespace);

    /// <summary>Returns why the cached resources of some kinds are incomplete or outdated, or null.</summary>
    public DataSourceProblem? ProblemOf(params IEnumerable<string> kinds)
    {
        var states = kinds.Select(kind => (Kind: kind, Cache: CacheOf(kind))).ToList();
        var stale = states.FindAll(state => state.Cache is { IsSynced: true, IsStale: true });
        if (stale.Count > 0)
        {
            return new DataSourceProblem("Kubernetes is unreachable", "This page shows the last known state.")
            {
                LastUpdatedAt = stale.Min(state => state.Cache!.LastSyncedAt),
                Remedy = "Check the connection to the API server and the credentials. The console keeps retrying.",
            };
        }

        var loading = states.Where(state => state.Cache is { IsSynced: false }).Select(state => state.Kind).ToList();
        if (loading.Count > 0)
        {
            var message = $"The API server has not listed these kinds yet: {string.Join(", ", loading)}.";
            return new DataSourceProblem("Loading resources", message)
            {
                Level = StatusLevel.Neutral,
                Remedy = "If this persists, check that the API server is reachable and that the CRDs are installed.",
            };
        }

        var missing = states.Where(state => state.Cache is null).Select(state => state.Kind).ToList();
        if (missing.Count == 0)
            return null;
        var denial = $"The console cannot list and watch these kinds: {string.Join(", ", missing)}.";
        return new DataSourceProblem("Some resources are not shown", denial)
        {
            Remedy = "Install their CRDs or grant these permissions, and start the console again.",
        };
    }

    /// <summary>
    /// Completes when the caches have synced. Background work waits for it, because it would compete with the lists
    /// that the first page needs. The wait is limited, because a missing CRD prevents the sync.
    /// </summary>
    public async Task WaitForStartupAsync(CancellationToken cancellationToken)
    {
        var timeout = Task.Delay(MaxStartupWait, TimeProvider.System, cancellationToken);
        await Task.WhenAny(caches.WaitForSyncAsync(cancellationToken), timeout);
        // The caller would otherwise continue on the thread of a watch.
        await Task.Yield();
    }

    /// <summary>Parses each kind when its cache has synced, so that the first request does not have to.</summary>
    public Task PreloadAsync(CancellationToken cancellationToken) =>
        Task.WhenAll(ResourceKinds.All.Select(kind => PreloadAsync(kind.Name, cancellationToken)));

    /// <summary>
    /// Returns the cached objects of the given types, or null if a type is not known in the namespace. The result is
    /// not filtered for a viewer.
    /// </summary>
    internal ObservedState? Observe(string @namespace, params ResourceType[] types)
    {
        var isKnown = types.All(type =>
            caches.Find(type) is { IsSynced: true } cache && cache.Scope.Covers(@namespace)
        );
        return isKnown ? new ObservedState(caches.Observe()) : null;
    }

    private WatchCache? CacheOf(string kind) => ResourceKinds.Find(kind) is { } known ? caches.Find(known.Type) : null;

    private async Task PreloadAsync(string kind, CancellationToken cancellationToken)
    {
        if (CacheOf(kind) is not { } cache)
            return;
        await cache.WaitForSyncAsync(cancellationToken);
        _ = Sorted(kind);
    }

    private ResourceEntry EntryOf(KubeObject live) => _entries.GetValue(live, static added => new(added));

    private ResourceEntry[] Sorted(string kind)
    {
        if (CacheOf(kind)?.Snapshot is not { } snapshot)
            return [];
        if (_sorted.TryGetValue(kind, out var sorted) && ReferenceEquals(sorted.Snapshot, snapshot))
            return sorted.Entries;
        var entries = snapshot.Values.Select(EntryOf).ToArray();
        Array.Sort(entries, static (left, right) => left.Key.CompareTo(right.Key));
        _sorted[kind] = new SortedSnapshot(snapshot, entries);
        return entries;
    }

    private IEnumerable<ResourceEntry> OwnRepositories() =>
        from configMap in caches.Find(ResourceType.ConfigMaps)?.Snapshot.Values ?? []
        where configMap.Key.Name == RepositoryConfigMap.Name
        let own = ResourceLocator.ToOwnRepository(configMap)
        where own is not null
        select new ResourceEntry(own.Resource);

    private sealed record SortedSnapshot(ImmutableDictionary<ObjectKey, KubeObject> Snapshot, ResourceEntry[] Entries);
}
