using System.Collections.Immutable;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Live;

namespace GitOpsKafka.Queries.History;

/// <summary>
/// A searchable copy of the audit log. A compact row per event stays in memory, and the events themselves are
/// compressed in scratch files. Every query returns only what the viewer may see, and never waits for Kafka. Queries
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
    private volatile ImmutableHashSet<ReadGrant> _scopes = [];

    /// <param name="live">Is notified of each new event and of each change of the status.</param>
    /// <param name="options">Null selects the default limits.</param>
    public AuditIndex(TimeProvider time, LiveUpdates? live = null, AuditIndexOptions? options = null)
        : this(
            time,
            live,
            new AuditIndexLimits(
                options?.ScratchDirectory ?? Path.GetTempPath(),
                options?.MaxEvents ?? AuditIndexOptions.DefaultMaxEvents
            )
        ) { }

    internal AuditIndex(TimeProvider time, LiveUpdates? live, AuditIndexLimits limits)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(limits.MaxEvents, 4, nameof(limits));
        _time = time;
        _live = live;
        _limits = limits;
        _store = new AuditStore(limits);
        _status = new AuditIndexStatus(AuditIndexState.Loading);
    }

    /// <summary>The kinds and namespaces that events have referred to, including deleted namespaces.</summary>
    public ImmutableHashSet<ReadGrant> Scopes => _scopes;

    /// <summary>Returns the status. The text of an error can name servers, so a limited viewer does not get it.</summary>
    public AuditIndexStatus StatusFor(Viewer viewer)
    {
        lock (_gate)
            return _status with
            {
                Problem = viewer.CanReadEverything ? _status.Problem : null,
                DroppedUntil = _store.DroppedUntil,
            };
    }

    /// <summary>Explains why recent events may be missing; null if the index is up to date.</summary>
    public DataSourceProblem? ProblemFor(Viewer viewer) => StatusFor(viewer).ToProblem();

    /// <summary>Returns the namespaces in which the viewer may see events, sorted.</summary>
    public ImmutableArray<string> NamespacesFor(Viewer viewer) =>
        [
            .. _scopes
                .Where(scope => viewer.CanRead(scope.Kind, scope.Namespace!))
                .Select(scope => scope.Namespace!)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>Returns changes, newest first unless the filter sorts them by attention.</summary>
    public Slice<ChangeItem> Changes(Viewer viewer, ChangeFilter filter, int skip, int take) =>
        Read(store => new ChangeSearch(store, viewer).Find(filter, skip, take, ChangeItems.Brief));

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
    public void Add(AuditLogRecord record)
    {
        // Only this caller modifies the store, so it can decode and copy without blocking the queries.
        if (_store.IsFull)
        {
            var smaller = _store.CopyNewestEvents();
            lock (_gate)
                _store.Replace(smaller);
        }

        var decoded = EventCodec.Decode(record.Bytes);
        var facts = EventFacts.Of(record, decoded);
        bool isLive;
        lock (_gate)
        {
            if (!_store.Add(record, (decoded as DecodedEvent.Known)?.Envelope, facts))
                return;
            if (facts.Resource is { } key)
                _scopes = _scopes.Add(new ReadGrant(key.Kind, key.Namespace));
            isLive = _status.State == AuditIndexState.Live;
        }

        // While the index loads, the progress reports wake the viewers.
        if (isLive)
            _live?.Publish(facts.Resource?.Kind ?? EventItem.UnreadableType, facts.Resource?.Namespace ?? "");
    }

    /// <summary>Reports that the index has reached the end of the topic.</summary>
    public void ReportLive() => Report(AuditIndexState.Live, 100, null);

    public void Dispose()
    {
        lock (_gate)
            _store.Dispose();
    }

    internal void ReportLoading(int percent) => Report(AuditIndexState.Loading, percent, null);

    internal void ReportUnavailable(string problem, DateTimeOffset? lastReadAt) =>
        Report(AuditIndexState.Unavailable, _status.Percent, problem, lastReadAt);

    /// <summary>Drops all events, because the topic no longer contains them.</summary>
    internal void Clear()
    {
        lock (_gate)
        {
            _store.Dispose();
            _store = new AuditStore(_limits);
            _scopes = [];
            _status = new AuditIndexStatus(AuditIndexState.Loading) { RestartedAt = _time.GetUtcNow() };
        }

        _live?.PublishToAll();
    }

    /// <summary>Runs a query while no record is added.</summary>
    internal T Read<T>(Func<AuditStore, T> query)
    {
        lock (_gate)
            return query(_store);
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
