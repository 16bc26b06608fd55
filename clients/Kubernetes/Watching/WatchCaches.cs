namespace GitOpsKafka.Clients.Kubernetes.Watching;

/// <summary>
/// A set of watch caches. By default it covers everything that planning reads: the GitOpsKafka kinds and the generated
/// objects, which have the label <c>gitopskafka.io/cluster</c>. Reads are thread-safe. Call <see cref="RunAsync"/> only
/// once.
/// </summary>
public sealed class WatchCaches
{
    private readonly ChangeSignal _changes = new();
    private readonly ChangeSignal _workloadChanges;
    private readonly DeletionTracker _deletions = new();
    private readonly ImmutableArray<WatchCache> _required;
    private readonly ImmutableArray<OptionalWatch> _optional;
    private volatile LastObservation? _last;

    /// <param name="namespace">The namespaces to watch, separated by commas; null for all namespaces.</param>
    public WatchCaches(IKubernetesApi api, string? @namespace, TimeProvider time, Random random, ILoggerFactory loggers)
        : this(WatchScope.All(@namespace), api, time, random, loggers) { }

    /// <param name="scopes">The scopes to watch, with at most one per type.</param>
    public WatchCaches(
        IEnumerable<WatchScope> scopes,
        IKubernetesApi api,
        TimeProvider time,
        Random random,
        ILoggerFactory loggers
    )
    {
        var logger = loggers.CreateLogger<WatchCache>();
        _workloadChanges = new ChangeSignal(_changes);
        _required = [.. scopes.Select(CreateCache)];
        _optional =
        [
            .. from services in _required
            where services.Scope.Type == ResourceType.Services
            from type in OptionalTypes.All
            select new OptionalWatch(CreateCache(services.Scope with { Type = type }), services),
        ];

        // Random is not thread-safe, so each cache gets its own instance.
        WatchCache CreateCache(WatchScope scope) =>
            new(api, scope, time, new Random(random.Next()), logger)
            {
                Changes = new ChangeSignal(IsWorkloadType(scope.Type) ? _workloadChanges : _changes),
                Deletions = _deletions,
                OnObjectChanged = key => ObjectChanged?.Invoke(key),
            };
    }

    /// <summary>
    /// Raised for each object that was added, changed or removed, after the snapshot shows it. A handler runs on the
    /// thread of the watch, so it must be fast and must not throw.
    /// </summary>
    public event Action<ObjectKey>? ObjectChanged;

    /// <summary>Whether every cache has completed its first list.</summary>
    public bool IsSynced => Active.All(cache => cache.IsSynced);

    public bool IsStale => Active.Any(cache => cache.IsStale);

    /// <summary>The readiness check of the caches. Decisions that are based on a stale snapshot may be wrong.</summary>
    /// <returns>The reason why the caches are not ready, or null if all are synced and current.</returns>
    public string? WhyNotReady() =>
        !IsSynced ? "the watch caches have not synced yet"
        : IsStale ? $"no contact with the API server since {LastSyncedAt:u}; the cached state may be stale"
        : null;

    /// <summary>The oldest time of last contact among the caches; null until every cache has synced.</summary>
    public DateTimeOffset? LastSyncedAt =>
        Active.Any(cache => cache.LastSyncedAt is null) ? null : Active.Min(cache => cache.LastSyncedAt);

    /// <summary>A number that increases with every change of any type. Read it before <see cref="Observe"/>.</summary>
    public long Version => _changes.Version;

    /// <summary>Like <see cref="Version"/>, but only for the types of <see cref="IsWorkloadType"/>.</summary>
    public long WorkloadVersion => _workloadChanges.Version;

    /// <summary>
    /// Returns false for the kinds that exist in a server, such as topics. They change by the thousand, and work on
    /// pods does not depend on them.
    /// </summary>
    public static bool IsWorkloadType(ResourceType type) => !Dependencies.IsAppliedInParent(type.Kind);

    /// <summary>Completes when <see cref="WorkloadVersion"/> has passed the given version.</summary>
    public Task<long> WaitForWorkloadChangeAsync(long afterVersion, CancellationToken cancellationToken) =>
        _workloadChanges.WaitAsync(afterVersion, cancellationToken);

    /// <summary>Returns the cache of a type.</summary>
    /// <exception cref="ArgumentException">The type is not watched.</exception>
    public WatchCache Of(ResourceType type) =>
        Find(type) ?? throw new ArgumentException($"{type} is not watched", nameof(type));

    /// <summary>Returns the cache of a type, or null if the type is not watched.</summary>
    public WatchCache? Find(ResourceType type) => Active.FirstOrDefault(cache => cache.Scope.Type == type);

    /// <summary>Completes when any cache has changed after the given version.</summary>
    public Task<long> WaitForChangeAsync(long afterVersion, CancellationToken cancellationToken) =>
        _changes.WaitAsync(afterVersion, cancellationToken);

    public async Task WaitForSyncAsync(CancellationToken cancellationToken)
    {
        // The Services decide which further caches are needed.
        while (Active.FirstOrDefault(cache => !cache.IsSynced) is { } cache)
            await cache.WaitForSyncAsync(cancellationToken);
    }

    /// <summary>
    /// Returns the cached objects by type. A type that is not synced is omitted, so that it does not look empty.
    /// </summary>
    public ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>> Observe()
    {
        // Every loop calls this method in each pass, and most passes find no change.
        var caches = Active;
        var snapshots = caches.Select(cache => cache.IsSynced ? cache.Snapshot : null).ToArray();
        if (_last is { } last && last.Snapshots.SequenceEqual(snapshots))
            return last.Objects;
        var objects = caches
            .Zip(snapshots)
            .Where(entry => entry.Second is not null)
            .ToImmutableDictionary(entry => entry.First.Scope.Type, entry => entry.Second!);
        _last = new LastObservation(snapshots, objects);
        return objects;
    }

    /// <summary>
    /// Returns the resources and generated cluster objects that were deleted and have not been recreated, each with its
    /// last UID.
    /// </summary>
    public ImmutableDictionary<ObjectKey, ObservedDeletion> ObserveDeleted() => _deletions.All;

    /// <summary>Runs all caches until they are canceled, and then completes normally.</summary>
    public Task RunAsync(CancellationToken cancellationToken) =>
        Loops.RunAsync(
            cancellationToken,
            [
                .. _required.Select<WatchCache, Func<CancellationToken, Task>>(cache => cache.RunAsync),
                .. _optional.Select<OptionalWatch, Func<CancellationToken, Task>>(watch => watch.RunAsync),
            ]
        );

    private ImmutableArray<WatchCache> Active =>
        _optional.Any(watch => watch.IsNeeded)
            ? _required.AddRange(_optional.Where(watch => watch.IsNeeded).Select(watch => watch.Cache))
            : _required;

    private sealed record LastObservation(
        ImmutableDictionary<ObjectKey, KubeObject>?[] Snapshots,
        ImmutableDictionary<ResourceType, ImmutableDictionary<ObjectKey, KubeObject>> Objects
    );
}
