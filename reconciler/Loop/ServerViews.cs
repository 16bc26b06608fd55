using GitOpsKafka.Clients.Observers;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Queries the servers through the observers of all kinds, and caches their views. <see cref="ViewCache"/> defines how
/// long a view is valid. Thread-safe, except that only one refresh may run at a time.
/// </summary>
internal sealed class ServerViews(IEnumerable<KindObserver> observers, TimeProvider time, ILogger<ServerViews> logger)
{
    /// <summary>The responses of all servers together can be larger than the desired state.</summary>
    private const int ServersPerWave = 4;

    /// <summary>The longest time for which slow servers delay the next wave.</summary>
    private static readonly TimeSpan MaxWaveDelay = TimeSpan.FromMilliseconds(100);

    private readonly Lock _gate = new();
    private readonly ImmutableArray<ViewCache> _caches = [.. observers.Select(observer => new ViewCache(observer))];
    private readonly HashSet<ResourceKey> _unreachable = [];

    /// <summary>A server may block the first resource of a kind, which then does not exist to cause its polls.</summary>
    private readonly ConcurrentDictionary<(KindObserver Observer, ResourceKey Server), bool> _requested = new();

    private List<(KindObserver Observer, ResourceKey Server, object View)> _current = [];
    private ObservedState _views = ObservedState.Unknown;
    private List<(ViewCache Cache, ResourceKey Server, bool IsUnreachable)> _lastQueried = [];
    private int _round;
    private int _completedRound;

    public int StartedRounds => Volatile.Read(ref _round);

    public int CompletedRounds => Volatile.Read(ref _completedRound);

    /// <summary>Returns the views that the last refresh has queried, and that are not valid now.</summary>
    /// <param name="onlyUnreachable">Whether to omit the views that a change has discarded.</param>
    public HashSet<(string Kind, ResourceKey Server)> FindUnknown(bool onlyUnreachable)
    {
        lock (_gate)
        {
            return
            [
                .. _lastQueried
                    .Where(query => query.IsUnreachable || !onlyUnreachable)
                    .Where(query => !query.Cache.Views.ContainsKey(query.Server))
                    .Select(query => (query.Cache.Observer.Type.Kind, query.Server)),
            ];
        }
    }

    /// <summary>
    /// Returns the live objects with the views that are valid for them. The views keep their instances until one of
    /// them changes, so that a cached plan stays valid.
    /// </summary>
    public ObservedState Observe(ObservedState live)
    {
        lock (_gate)
        {
            Update(live);
            var current = _caches
                .SelectMany(cache =>
                    cache.Views.Select(entry => (cache.Observer, Server: entry.Key, View: entry.Value))
                )
                .ToList();
            if (!current.SequenceEqual(_current))
            {
                _current = current;
                _views = ObservedState.Unknown;
                foreach (var (observer, server, view) in current)
                    _views = observer.AddView(_views, server, view);
            }

            return _views with
            {
                Objects = live.Objects,
            };
        }
    }

    /// <summary>
    /// Discards the views that the requested changes are about to modify, because Kubernetes may not show that.
    /// </summary>
    public void Invalidate(IEnumerable<Change> requested)
    {
        lock (_gate)
        {
            foreach (var change in requested.Where(change => change.Blocked is null))
            {
                foreach (var cache in _caches)
                    DiscardAffected(cache, change);
            }
        }
    }

    /// <summary>
    /// Reads the view of every server that is not terminating. The view of a server that does not respond is
    /// unknown from then on.
    /// </summary>
    public async Task RefreshAsync(ObservedState live, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _round);
        var targets = _caches.Select(cache => (Cache: cache, Servers: FindServers(cache.Observer, live))).ToList();
        var queries = new List<Query>();
        lock (_gate)
        {
            Update(live);
            foreach (var (cache, servers) in targets)
            {
                cache.BeginQueries(servers);
                foreach (var server in servers)
                {
                    var previous = cache.Views.GetValueOrDefault(server);
                    queries.Add(new Query(cache, new ViewRefresh(server, live, _round), previous));
                }
            }
        }

        _unreachable.IntersectWith(queries.Select(query => query.Refresh.Server));
        await RunAsync(queries, cancellationToken);
        lock (_gate)
        {
            _lastQueried = queries.ConvertAll(query =>
                (query.Cache, query.Refresh.Server, _unreachable.Contains(query.Refresh.Server))
            );
        }

        Volatile.Write(ref _completedRound, _round);
    }

    private HashSet<ResourceKey> FindServers(KindObserver observer, ObservedState live) =>
        [
            .. observer
                .FindServers(live)
                .Where(server =>
                    live.Find(ResourceKinds.ObjectOf(server)) is { IsTerminating: false } resource
                    && ShouldPoll(observer, resource, live)
                ),
        ];

    private bool ShouldPoll(KindObserver observer, KubeObject server, ObservedState live)
    {
        var key = (observer, ResourceKinds.ResourceOf(server.Key));
        if (!observer.ShouldPoll(server, live))
            return _requested.ContainsKey(key);
        _requested.TryRemove(key, out _);
        return true;
    }

    private void DiscardAffected(ViewCache cache, Change change)
    {
        var observer = cache.Observer;
        if (change.Key.Kind == observer.ServerType.Kind)
        {
            if (change.Effects.Any(effect => effect is IServerConfigEffect))
                cache.Discard(change.Key);
        }
        else if (change.Key.Kind == observer.Type.Kind)
        {
            if (ResourceKinds.Get(change.Key.Kind).ParentOf(change.Key.Namespace, change.Manifest) is not { } server)
                return;
            cache.Discard(server);
            if (change.Operation == ChangeOperation.Create && ServerPolicy.IsExternal(server))
                _requested[(observer, server)] = true;
        }
    }

    private void Update(ObservedState live)
    {
        foreach (var cache in _caches)
            cache.Update(live.OfType(cache.Observer.Type));
    }

    /// <summary>
    /// Queries the servers in overlapping waves, so that an unavailable server hardly delays the others. It logs once
    /// when a server stops responding and once when it recovers.
    /// </summary>
    private async Task RunAsync(List<Query> queries, CancellationToken cancellationToken)
    {
        var waves = new List<Task<(ResourceKey Server, string? Failure)[]>>();
        foreach (
            var wave in queries.GroupBy(query => query.Refresh.Server).OrderBy(group => group.Key).Chunk(ServersPerWave)
        )
        {
            if (waves is [.., var previous])
                await Task.WhenAny(previous, Task.Delay(MaxWaveDelay, time, cancellationToken));
            waves.Add(
                Task.WhenAll(wave.Select(async group => (group.Key, await TryRunAsync([.. group], cancellationToken))))
            );
        }

        foreach (var (server, failure) in (await Task.WhenAll(waves)).SelectMany(results => results))
        {
            if (failure is not null && _unreachable.Add(server))
                logger.DependencyUnreachable(server, failure);
            else if (failure is null && _unreachable.Remove(server))
                logger.DependencyReachable(server);
        }
    }

    /// <summary>Runs the queries of one server in order, and stops at the first failure.</summary>
    /// <returns>The reason of the failure; null if there was none.</returns>
    private async Task<string?> TryRunAsync(List<Query> queries, CancellationToken cancellationToken)
    {
        foreach (var (index, (cache, refresh, previous)) in queries.Index())
        {
            try
            {
                var view = await cache.Observer.RefreshViewAsync(refresh, previous, cancellationToken);
                lock (_gate)
                    cache.EndQuery(refresh.Server, view);
            }
            catch (ServerApiException exception)
            {
                lock (_gate)
                {
                    foreach (var unanswered in queries.Skip(index))
                        unanswered.Cache.Discard(refresh.Server);
                }

                return exception.Message;
            }
        }

        return null;
    }

    private sealed record Query(ViewCache Cache, ViewRefresh Refresh, object? Previous);
}
