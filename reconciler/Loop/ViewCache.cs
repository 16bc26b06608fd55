using GitOpsKafka.Clients.Observers;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Caches the views of one kind. The view of a server is discarded when one of its resources changes, because something
/// that a worker has just created would otherwise appear to be missing. Not thread-safe. Only one query per server may
/// run at a time.
/// </summary>
internal sealed class ViewCache(KindObserver observer)
{
    private readonly Dictionary<ResourceKey, object> _views = [];

    /// <summary>The servers with a query in progress whose result will still be valid.</summary>
    private readonly HashSet<ResourceKey> _querying = [];

    private ImmutableDictionary<ObjectKey, KubeObject> _live = ImmutableDictionary<ObjectKey, KubeObject>.Empty;

    public KindObserver Observer => observer;

    /// <summary>The valid views, by server.</summary>
    public IReadOnlyDictionary<ResourceKey, object> Views => _views;

    private bool IsEmpty => _views.Count == 0 && _querying.Count == 0;

    /// <summary>Discards the views of the servers whose resources differ from those of the previous call.</summary>
    public void Update(ImmutableDictionary<ObjectKey, KubeObject> live)
    {
        var before = _live;
        _live = live;
        foreach (var (_, previous, current) in SnapshotChanges.Between(before, live))
        {
            if (IsEmpty)
                return;
            if (IsUnchanged(previous, current))
                continue;
            if (current is not null)
                Discard(Dependencies.Of(current));
            // The previous version may have had another server.
            if (previous is not null)
                Discard(Dependencies.Of(previous));
        }
    }

    /// <summary>Discards the view of a server, and the result of a query that is in progress.</summary>
    public void Discard(ResourceKey server)
    {
        _views.Remove(server);
        _querying.Remove(server);
    }

    /// <summary>
    /// Starts a query of each of the servers, whose views stay in use meanwhile. Discards the views of all others.
    /// </summary>
    public void BeginQueries(IReadOnlySet<ResourceKey> servers)
    {
        foreach (var server in _views.Keys.Where(server => !servers.Contains(server)).ToList())
            _views.Remove(server);
        _querying.Clear();
        _querying.UnionWith(servers);
    }

    /// <summary>Stores the result of a query, unless the view was discarded while the query ran.</summary>
    public void EndQuery(ResourceKey server, object view)
    {
        // An equal view keeps its instance, so that the resources of the server are not planned again.
        if (_querying.Remove(server) && !ViewEquality.AreEqual(_views.GetValueOrDefault(server), view))
            _views[server] = view;
    }

    /// <summary>
    /// Treats status updates of a resource that is still reconciling in its parent as no change. A worker can report
    /// the progress of a topic's replica moves for hours. That topic is skipped meanwhile, and the view stays valid for
    /// the other topics.
    /// </summary>
    private bool IsUnchanged(KubeObject? before, KubeObject? after) =>
        before is not null
        && after is not null
        && observer.Type != observer.ServerType
        && before.Uid == after.Uid
        && before.Generation == after.Generation
        && before.IsConditionTrue("Reconciling")
        && after.IsConditionTrue("Reconciling");
}
