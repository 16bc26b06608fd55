using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Live;

namespace GitOpsKafka.Queries.History;

/// <summary>
/// A searchable copy of the audit log. A compact row per event stays in memory, and the events themselves are
/// compressed in a scratch file. Every query returns only what the viewer may see, and never waits for Kafka. Queries
/// are thread-safe, and one caller at a time may add records.
/// </summary>
public sealed class AuditIndex : IDisposable
{
    private const int HistoryLength = 10;

    private readonly Lock _gate = new();
    private readonly TimeProvider _time;
    private readonly LiveUpdates? _live;
    private readonly AuditIndexLimits _limits;
    private AuditStore _store;
    private AuditIndexStatus _status;

    /// <summary>The store that queries read. It is empty while the records from the cache are not confirmed.</summary>
    private volatile AuditStore _visible;

    /// <param name="live">Is notified of each new event and of each change of the status.</param>
    /// <param name="options">Null selects the default limits.</param>
    public AuditIndex(TimeProvider time, LiveUpdates? live = null, AuditIndexOptions? options = null)
        : this(
            time,
            live,
            new AuditIndexLimits(options?.ScratchDirectory, options?.MaxEvents ?? AuditIndexOptions.DefaultMaxEvents)
        ) { }

    internal AuditIndex(TimeProvider time, LiveUpdates? live, AuditIndexLimits limits)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limits.MaxEvents, 4, nameof(limits));
        _time = time;
        _live = live;
        _limits = limits;
        _visible = _store = new AuditStore(limits, topicId: null);
        _status = new AuditIndexStatus(AuditIndexState.Loading);
    }

    /// <summary>The kinds and namespaces that events have referred to, including deleted namespaces.</summary>
    public ImmutableHashSet<ReadGrant> Scopes => _visible.Scopes;

    /// <summary>Returns a live resource, or null if it is unknown.</summary>
    public Func<ResourceKey, KubeObject?> FindLive { get; init; } = _ => null;

    /// <summary>Why a query could not read the scratch file; null if none failed since the index was cleared.</summary>
    internal string? Damage { get; private set; }

    internal IndexDoubt Doubt { get; set; }

    /// <summary>Grows whenever the topic is unavailable or is found to have been replaced.</summary>
    internal int Interruptions { get; private set; }

    /// <summary>Returns the status. The text of an error can name servers, so a limited viewer does not get it.</summary>
    public AuditIndexStatus StatusFor(Viewer viewer)
    {
        lock (_gate)
            return _status with
            {
                Problem = viewer.CanReadEverything ? _status.Problem : null,
                DroppedUntil = _visible.DroppedUntil,
            };
    }

    /// <summary>Explains why recent events may be missing; null if the index is up to date.</summary>
    public DataSourceProblem? ProblemFor(Viewer viewer) => StatusFor(viewer).ToProblem();

    /// <summary>Returns the namespaces in which the viewer may see events, sorted.</summary>
    public ImmutableArray<string> NamespacesFor(Viewer viewer) =>
        [
            .. Scopes
                .Where(scope => viewer.CanRead(scope.Kind, scope.Namespace!))
                .Select(scope => scope.Namespace!)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Returns changes, newest first unless the filter sorts them by attention.</summary>
    public Slice<ChangeItem> Changes(Viewer viewer, ChangeFilter filter, int skip, int take)
    {
        var found = Read(store => new ChangeSearch(store, viewer).Find(filter, skip, take, ChangeItems.Brief));
        return found with { Items = [.. found.Items.Select(WithLiveState)] };
    }

    /// <summary>Returns the newest changes of a resource.</summary>
    public ResourceHistoryModel HistoryOf(Viewer viewer, ResourceKey resource) =>
        new(resource, Changes(viewer, new ChangeFilter { Resource = resource }, 0, HistoryLength), ProblemFor(viewer));

    /// <summary>Returns commits, newest first. A commit that several sources track appears once for each.</summary>
    public Slice<CommitItem> Commits(Viewer viewer, CommitFilter filter, int skip, int take) =>
        Read(store => new CommitSearch(store, viewer).Find(filter, skip, take));

    /// <summary>Returns events, newest first.</summary>
    public Slice<EventItem> Events(Viewer viewer, EventFilter filter, int skip, int take) =>
        Read(store => new EventSearch(store, viewer).Find(filter, skip, take));

    /// <summary>Adds the next record of a partition. It ignores a second copy of an event.</summary>
    /// <exception cref="IOException">The scratch file cannot be written. The record was not added.</exception>
    public void Add(AuditLogRecord record) => Add(record, IndexEntry.Of(record));

    /// <summary>Adds a record that the caller has already decoded.</summary>
    internal void Add(AuditLogRecord record, IndexEntry entry)
    {
        // Only this caller modifies the store, so it can copy without blocking the queries.
        if (_store.IsFull)
        {
            var smaller = _store.CopyNewestEvents();
            lock (_gate)
                _store.Replace(smaller);
        }

        var facts = entry.Facts;
        bool isLive;
        lock (_gate)
        {
            var isNew = _store.Add(entry, record.Bytes.Span);
            _store.Hashes?.Add(record);
            if (!isNew)
                return;
            isLive = _status.State == AuditIndexState.Live;
        }

        // While the index loads, the progress reports wake the viewers.
        if (isLive)
            _live?.Publish(facts.Resource?.Kind ?? EventItem.UnreadableType, facts.Resource?.Namespace ?? "");
    }

    /// <summary>Reports that the index has reached the end of the topic.</summary>
    public void ReportLive()
    {
        _store.EndRestore();
        Report(AuditIndexState.Live, 100, null);
    }

    public void Dispose()
    {
        lock (_gate)
            _store.Dispose();
    }

    /// <summary>
    /// Loads the cache of an earlier process, before any record is added. Queries see nothing until
    /// <see cref="ConfirmCache"/>, because Kafka may have lost the records.
    /// </summary>
    internal List<CachedPartition> RestoreCache(string topicId)
    {
        var store = new AuditStore(_limits, topicId);
        try
        {
            var partitions = store.Restore();
            _store = store;
            return partitions;
        }
        catch
        {
            store.Dispose();
            throw;
        }
    }

    /// <summary>Returns the hashes of the indexed records; null if the index relies on the id of the topic.</summary>
    internal RecordHashes? CopyHashes() => Read(store => store.Hashes?.Copy());

    internal void ConfirmCache() => _visible = _store;

    internal void ReportLoading(int percent) => Report(AuditIndexState.Loading, percent, null);

    internal void ReportUnavailable(string problem, DateTimeOffset? lastReadAt)
    {
        Interruptions++;
        Report(AuditIndexState.Unavailable, _status.Percent, problem, lastReadAt);
    }

    /// <summary>Drops all events, because the topic may no longer contain them or the scratch file is damaged.</summary>
    internal void Clear(string? topicId, bool wasTopicReplaced)
    {
        lock (_gate)
        {
            _store.Dispose();
            (Damage, Doubt) = (null, IndexDoubt.None);
            Interruptions += wasTopicReplaced ? 1 : 0;
            var restartedAt = wasTopicReplaced && _visible == _store ? _time.GetUtcNow() : _status.RestartedAt;
            _visible = _store = new AuditStore(_limits, topicId);
            _status = new AuditIndexStatus(AuditIndexState.Loading) { RestartedAt = restartedAt };
        }

        _live?.PublishToAll();
    }

    /// <summary>Adds what only the live resource reports: a pause, and the deadline of a deletion.</summary>
    internal ChangeItem WithLiveState(ChangeItem change) =>
        change.State switch
        {
            ChangeState.Running
                when FindLive(change.Resource)?.FindTrueCondition("Reconciling")
                    is { Details.Remedy: not null } paused => change with
            {
                IsPaused = true,
                Remark = paused.Message,
            },
            ChangeState.Delayed when FindLive(change.Resource) is { } live && DeletionDelays.IsReported(live) =>
                change with
                {
                    Remark = Removals.BlockOf(live)!.Reason.Explanation,
                },
            ChangeState.Canceled => change with
            {
                Remark = "the deletion was canceled, so the resource is kept; restore its manifest",
            },
            _ => change,
        };

    /// <summary>Runs a query while no record is added.</summary>
    internal T Read<T>(Func<AuditStore, T> query)
    {
        lock (_gate)
        {
            try
            {
                return query(_visible);
            }
            catch (IOException failure)
            {
                Damage = failure.Message;
                throw;
            }
        }
    }

    private void Report(AuditIndexState state, int percent, string? problem, DateTimeOffset? lastReadAt = null)
    {
        lock (_gate)
        {
            if (_status.State == state && _status.Percent == percent && _status.Problem == problem)
                return;
            _status = _status with { State = state, Percent = percent, Problem = problem, LastReadAt = lastReadAt };
        }

        _live?.PublishToAll();
    }
}
