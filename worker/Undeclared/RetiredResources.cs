using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Worker.Undeclared;

/// <summary>
/// Remembers the recently replaced and deleted versions of the resources on external servers. A resource can be applied
/// and removed between two scans, and what it has written is not a manual change. Thread-safe.
/// </summary>
internal sealed class RetiredResources
{
    /// <summary>How much longer than the scan interval a version is kept, in case scans fail.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<ObjectKey, KubeObject> _current = [];
    private readonly Dictionary<(string Uid, string Version), (KubeObject Live, long RetiredAt)> _retired = [];
    private readonly WatchCaches _caches;
    private readonly TimeProvider _time;
    private readonly TimeSpan _retention;
    private long _prunedAt;

    public RetiredResources(WatchCaches caches, IOptions<WorkerOptions> options, TimeProvider time)
    {
        _caches = caches;
        _time = time;
        _retention = options.Value.ScanInterval + Margin;
        _prunedAt = time.GetTimestamp();
        caches.ObjectChanged += OnChanged;
        foreach (var key in caches.Observe().Values.SelectMany(objects => objects.Keys))
            OnChanged(key);
    }

    /// <summary>Returns the versions that were replaced or deleted at or after a timestamp.</summary>
    public List<KubeObject> Since(long timestamp)
    {
        lock (_lock)
        {
            Prune();
            return [.. _retired.Values.Where(entry => entry.RetiredAt >= timestamp).Select(entry => entry.Live)];
        }
    }

    /// <summary>
    /// A restore stops writing with an update of its status. The other kinds declare with their spec.
    /// </summary>
    private static string VersionOf(KubeObject live) =>
        live.Key.Type.Kind == KafkaRestore.KindName ? live.ResourceVersion : $"{live.Generation}";

    private static bool IsOnExternalServer(KubeObject live) =>
        ServerPolicy.ForKindOf(ResourceKinds.ParentOf(live)).HasOtherOwners;

    private void OnChanged(ObjectKey key)
    {
        if (key.Type.Group != ResourceKinds.Group)
            return;
        lock (_lock)
        {
            if (_current.Remove(key, out var previous))
                _retired[(previous.Uid, VersionOf(previous))] = (previous, _time.GetTimestamp());
            if (_caches.Of(key.Type).Snapshot.GetValueOrDefault(key) is { } live && IsOnExternalServer(live))
                _current[key] = live;
            Prune();
        }
    }

    private void Prune()
    {
        if (_time.GetElapsedTime(_prunedAt) < TimeSpan.FromMinutes(1))
            return;

        _prunedAt = _time.GetTimestamp();
        foreach (
            var (key, _) in _retired.Where(entry => _time.GetElapsedTime(entry.Value.RetiredAt) > _retention).ToList()
        )
            _retired.Remove(key);
    }
}
