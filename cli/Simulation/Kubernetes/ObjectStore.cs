namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Stores objects under one global version counter, as etcd does, and keeps a history for each type to serve watches.
/// Observers are called in version order while the lock is held, so they may record a change but must not call back
/// into the store. Thread-safe.
/// </summary>
internal sealed class ObjectStore
{
    /// <summary>The number of changes to keep for each type. A watch from an older version is expired.</summary>
    private const int HistoryLimit = 1000;

    private readonly Lock _lock = new();
    private readonly Dictionary<ResourceType, TypeStore> _types = [];
    private readonly HashSet<string> _uids = new(StringComparer.Ordinal);
    private ImmutableArray<Action<ObjectChange>> _observers = [];
    private long _version = 1;
    private bool _mayHaveGarbage;

    public StoredObject? Find(ObjectKey key)
    {
        lock (_lock)
            return StoreOf(key.Type).Objects.GetValueOrDefault(PathOf(key));
    }

    public (ImmutableArray<KubeObject> Items, long Version) List(ResourceType type, string? @namespace)
    {
        lock (_lock)
        {
            var items = StoreOf(type).Objects.Values.Select(stored => stored.Object);
            return ([.. items.Where(item => @namespace is null || item.Key.Namespace == @namespace)], _version);
        }
    }

    /// <summary>Returns the objects whose owners have all been deleted, ordered by type and key.</summary>
    public ImmutableArray<KubeObject> Orphans() => FindAll(IsOrphan);

    /// <summary>Returns the UIDs of the owners of an object that have been deleted.</summary>
    public List<string> FindDeletedOwners(KubeObject item)
    {
        lock (_lock)
            return Owners.Of(item).FindAll(uid => !_uids.Contains(uid));
    }

    /// <summary>Returns whether a change since the last call may have left work for the garbage collector.</summary>
    public bool TakeGarbageHint()
    {
        lock (_lock)
        {
            var hint = _mayHaveGarbage;
            _mayHaveGarbage = false;
            return hint;
        }
    }

    /// <summary>Returns the objects that match the predicate, ordered by type and key.</summary>
    public ImmutableArray<KubeObject> FindAll(Func<KubeObject, bool> predicate)
    {
        lock (_lock)
        {
            return
            [
                .. _types
                    .OrderBy(type => type.Key.ToString(), StringComparer.Ordinal)
                    .SelectMany(type => type.Value.Objects.Values)
                    .Select(stored => stored.Object)
                    .Where(predicate),
            ];
        }
    }

    /// <summary>
    /// Stores the draft, or deletes the object if the draft is null, provided that the object has not changed since it
    /// was read.
    /// </summary>
    /// <returns>False if another write came first.</returns>
    public bool TryCommit(ObjectKey key, StoredObject? expected, ObjectDraft? draft, out KubeObject committed)
    {
        lock (_lock)
        {
            committed = expected?.Object!;
            var objects = StoreOf(key.Type).Objects;
            if (!ReferenceEquals(objects.GetValueOrDefault(PathOf(key)), expected))
                return false;
            var version = (++_version).ToString(CultureInfo.InvariantCulture);
            var before = expected?.Object;
            committed = (draft ?? new ObjectDraft(ObjectDraft.Copy(before!), expected!.Managers)).ToObject(
                key.Type,
                version
            );
            if (draft is null)
                objects.Remove(PathOf(key));
            else
                objects[PathOf(key)] = new StoredObject(committed, draft.Managers);
            Publish(new ObjectChange(_version, TypeOf(before, draft), committed, before));
            return true;
        }
    }

    /// <summary>Returns the changes of a type after a version, and the version up to which they are complete.</summary>
    /// <param name="isRunning">
    /// Whether the watch is already running. A running watch survives a compaction unless it missed a change, but a new
    /// watch does not.
    /// </param>
    /// <exception cref="KubernetesApiException">The version is older than the history.</exception>
    public (ImmutableArray<ObjectChange> Changes, long Version) ReadAfter(
        ResourceType type,
        long version,
        bool isRunning
    )
    {
        lock (_lock)
        {
            var store = StoreOf(type);
            var oldest = isRunning ? store.LastTrimmedVersion : store.CompactedVersion;
            if (version < oldest)
                throw ApiErrors.Expired(version, oldest);
            var start = store.History.FindIndex(change => change.Version > version);
            return (start < 0 ? [] : [.. store.History.Skip(start)], _version);
        }
    }

    /// <summary>Discards the history, which expires watches from earlier versions.</summary>
    public void Compact()
    {
        lock (_lock)
        {
            foreach (var store in _types.Values)
                store.Trim(store.History.Count, _version);
        }
    }

    public void Subscribe(Action<ObjectChange> observer)
    {
        lock (_lock)
            _observers = _observers.Add(observer);
    }

    public void Unsubscribe(Action<ObjectChange> observer)
    {
        lock (_lock)
            _observers = _observers.Remove(observer);
    }

    private void Publish(ObjectChange change)
    {
        var store = StoreOf(change.Object.Key.Type);
        store.History.Add(change);
        if (store.History.Count > HistoryLimit)
            store.Trim(1, store.History[0].Version);
        _ = change.Type == WatchEventType.Deleted ? _uids.Remove(change.Object.Uid) : _uids.Add(change.Object.Uid);
        _mayHaveGarbage |=
            change.Type == WatchEventType.Deleted
            || change.Object.IsTerminating
            || FindDeletedOwners(change.Object).Count > 0;
        foreach (var observer in _observers)
            observer(change);
    }

    private bool IsOrphan(KubeObject item) =>
        Owners.Of(item) is { Count: > 0 } owners && !owners.Exists(_uids.Contains);

    private static WatchEventType TypeOf(KubeObject? before, ObjectDraft? draft) =>
        draft is null ? WatchEventType.Deleted
        : before is null ? WatchEventType.Added
        : WatchEventType.Modified;

    private TypeStore StoreOf(ResourceType type)
    {
        if (!_types.TryGetValue(type, out var store))
            _types[type] = store = new TypeStore();
        return store;
    }

    private static string PathOf(ObjectKey key) => $"{key.Namespace}/{key.Name}";

    private sealed class TypeStore
    {
        public SortedDictionary<string, StoredObject> Objects { get; } = new(StringComparer.Ordinal);

        public List<ObjectChange> History { get; } = [];

        /// <summary>The oldest version from which a new watch can start.</summary>
        public long CompactedVersion { get; private set; }

        /// <summary>The version of the newest change that was dropped from the history.</summary>
        public long LastTrimmedVersion { get; private set; }

        public void Trim(int count, long version)
        {
            if (count > 0)
                LastTrimmedVersion = History[count - 1].Version;
            History.RemoveRange(0, count);
            CompactedVersion = version;
        }
    }
}
