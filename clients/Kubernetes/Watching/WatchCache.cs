namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// Caches the objects of one type. It runs one <see cref="Reflector"/> for each namespace of its scope, because one
/// request cannot cover several namespaces. While the API server is unreachable, the cache keeps its last snapshot,
/// because unknown objects must not look absent. Reads are thread-safe and send no requests. Call
/// <see cref="RunAsync"/> only once.
/// </summary>
public sealed class WatchCache
{
    private readonly Lock _gate = new();
    private readonly Reflector[] _reflectors;
    private volatile ImmutableDictionary<ObjectKey, KubeObject> _snapshot = Snapshots.Empty;

    public WatchCache(
        IKubernetesApi api,
        WatchScope scope,
        TimeProvider time,
        Random random,
        ILogger<WatchCache> logger
    )
    {
        Scope = scope;
        var parts = scope.SplitByNamespace();
        _reflectors = new Reflector[parts.Length];
        for (var index = 0; index < parts.Length; index++)
        {
            // Random is not thread-safe, so the reflectors do not share an instance.
            var ownRandom = index == 0 ? random : new Random(random.Next());
            _reflectors[index] = new Reflector(this, api, parts[index], time, ownRandom, logger);
        }
    }

    public WatchScope Scope { get; }

    /// <summary>The cached objects. They are valid only when <see cref="IsSynced"/> is true.</summary>
    public ImmutableDictionary<ObjectKey, KubeObject> Snapshot => _snapshot;

    /// <summary>Whether the first list of every namespace has completed.</summary>
    public bool IsSynced => Array.TrueForAll(_reflectors, reflector => reflector.IsSynced);

    /// <summary>Whether those lists have succeeded. An optional type also counts as synced if it is unavailable.</summary>
    public bool IsListed => Array.TrueForAll(_reflectors, reflector => reflector.CachedVersion is not null);

    /// <summary>
    /// The oldest time of last contact with the API server among the namespaces; null before the first list.
    /// </summary>
    public DateTimeOffset? LastSyncedAt =>
        IsSynced ? _reflectors.Min(reflector => reflector.Health.LastContactAt) : null;

    /// <summary>
    /// Whether the snapshot may be outdated, for health checks: it is not synced, or a watch has failed for 2 minutes
    /// or received nothing for 15 minutes.
    /// </summary>
    public bool IsStale => !IsSynced || Array.Exists(_reflectors, reflector => reflector.Health.IsStale);

    /// <summary>A number that increases with every new snapshot. Read it before <see cref="Snapshot"/>.</summary>
    public long Version => Changes.Version;

    internal ChangeSignal Changes { get; init; } = new();

    internal DeletionTracker Deletions { get; init; } = new();

    /// <inheritdoc cref="WatchCaches.ObjectChanged"/>
    internal Action<ObjectKey>? OnObjectChanged { get; init; }

    /// <summary>
    /// Returns whether the snapshot includes a write in a namespace, and therefore all earlier writes there. A
    /// namespace that is not watched has nothing to include. The versions of one type are increasing numbers
    /// (KEP-5504).
    /// </summary>
    public bool Includes(string @namespace, ulong resourceVersion) =>
        Array.Find(_reflectors, reflector => (reflector.Namespace ?? @namespace) == @namespace) is not { } found
        || (
            ulong.TryParse(found.CachedVersion, CultureInfo.InvariantCulture, out var cached)
            && cached >= resourceVersion
        );

    /// <summary>Completes when the snapshot is newer than the given version.</summary>
    public Task<long> WaitForChangeAsync(long afterVersion, CancellationToken cancellationToken) =>
        Changes.WaitAsync(afterVersion, cancellationToken);

    public async Task WaitForSyncAsync(CancellationToken cancellationToken)
    {
        var version = Version;
        while (!IsSynced)
            version = await WaitForChangeAsync(version, cancellationToken);
    }

    /// <summary>Lists and watches until it is canceled, and then completes normally. Retries after failures.</summary>
    public Task RunAsync(CancellationToken cancellationToken) =>
        _reflectors is [var only]
            ? only.RunAsync(cancellationToken)
            : Task.WhenAll(_reflectors.Select(reflector => reflector.RunAsync(cancellationToken)));

    /// <summary>Replaces the objects of one namespace, or all objects if the namespace is null.</summary>
    /// <returns>The keys of the objects that were added, changed or removed.</returns>
    internal ObjectKey[] Replace(string? @namespace, ImmutableArray<KubeObject> items)
    {
        lock (_gate)
        {
            var previous = _snapshot;
            if (_reflectors.Length > 1)
                items = items.AddRange(previous.Values.Where(live => live.Key.Namespace != @namespace));
            var next = previous.Replace(items);
            Deletions.Record(previous, next);
            _snapshot = next;
            return [.. SnapshotChanges.Between(previous, next).Select(change => change.Key)];
        }
    }

    /// <summary>Applies a watch event.</summary>
    /// <returns>Whether the snapshot changed.</returns>
    internal bool Apply(WatchEvent change)
    {
        lock (_gate)
        {
            // Record the deletion before publishing the snapshot, so that a reader that misses the object also finds
            // its deletion.
            Deletions.Record(change);
            var previous = _snapshot;
            _snapshot = previous.With(change);
            return !ReferenceEquals(_snapshot, previous);
        }
    }
}
