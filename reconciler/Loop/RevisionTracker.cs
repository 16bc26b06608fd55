using System.Diagnostics;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Tracks the newest revision of a source. It polls the source when a Git webhook arrives, and at every poll interval.
/// If the source cannot be read, the last valid revision stays active.
/// </summary>
internal sealed class RevisionTracker(
    IDesiredSource source,
    RevisionSequence sequence,
    WatchCaches caches,
    WakeUpSignal trigger,
    LoopIntervals intervals,
    TrackedSources sources,
    ILogger<RevisionTracker> logger
)
{
    private volatile Revision? _current;
    private volatile Revision? _active;
    private volatile DesiredSourceException? _lastError;
    private volatile DeclaredResources? _declared;
    private long _successfulPolls;
    private long _failedPolls;
    private long _startedPolls;
    private long _completedPolls;
    private int _isPollRequested;

    public ResourceKey Key => source.Key;

    /// <summary>All tracked sources, including this one.</summary>
    public TrackedSources Sources => sources;

    /// <summary>The newest revision, valid or not; null until the source has been read.</summary>
    public Revision? Current => _current;

    /// <summary>
    /// The last valid head. A head with errors leaves the previous one active. Null until there is a valid
    /// head, and after its signer is no longer allowed.
    /// </summary>
    public Revision? Active => _active;

    /// <summary>What exists of the last planned revision; null before the first pass, which sets it.</summary>
    public DeclaredResources? Declared
    {
        get => _declared;
        set => _declared = value;
    }

    /// <summary>The reason why the last poll failed; null if it succeeded.</summary>
    public DesiredSourceException? LastError => _lastError;

    /// <summary>The number of successful polls.</summary>
    public long SuccessfulPolls => Interlocked.Read(ref _successfulPolls);

    /// <summary>The number of failed polls.</summary>
    public long FailedPolls => Interlocked.Read(ref _failedPolls);

    /// <summary>The number of polls that have started.</summary>
    public long StartedPolls => Interlocked.Read(ref _startedPolls);

    /// <summary>The number of the last poll whose result the other properties show.</summary>
    public long CompletedPolls => Interlocked.Read(ref _completedPolls);

    /// <summary>Raised after each new revision, and when the source can be read again.</summary>
    public ChangeSignal Changed => sources.Changed;

    /// <summary>Raised after each poll and after each pass.</summary>
    public ChangeSignal Activity { get; } = new();

    /// <summary>Triggers a poll before the interval ends.</summary>
    public WakeUpSignal Trigger => trigger;

    public SourceTraces Traces { get; } = new();

    /// <summary>Triggers a poll that continues the trace of a push.</summary>
    /// <param name="span">The span of the push; the default value if it has none.</param>
    public void NotifyPush(ActivityContext span)
    {
        Traces.AddPush(span);
        trigger.Signal();
    }

    /// <summary>Triggers a poll, after which <see cref="Changed"/> is raised whatever its result.</summary>
    /// <returns>The number of a poll that starts after this call.</returns>
    public long RequestPoll()
    {
        var poll = StartedPolls + 1;
        Interlocked.Exchange(ref _isPollRequested, 1);
        trigger.Signal();
        return poll;
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        sources.Add(this);
        if (!caches.IsSynced)
            await source.PrepareAsync(cancellationToken);
        await caches.WaitForSyncAsync(cancellationToken);
        if (FindLastUsedCommit() is ({ } sha, var number))
            sequence.RaiseTo(number, sha);
        sequence.Restore(StoredSource.FindStatus(Key, new ObservedState(caches.Observe())));
        sequence.KeepsLiveResources = KeepsLiveResources;
        while (!cancellationToken.IsCancellationRequested)
        {
            var isRequested = Interlocked.Exchange(ref _isPollRequested, 0) == 1;
            var poll = Interlocked.Increment(ref _startedPolls);
            await PollAsync(cancellationToken);
            Interlocked.Exchange(ref _completedPolls, poll);
            if (isRequested)
                Changed.Raise();
            Activity.Raise();
            await trigger.WaitAsync(_lastError is null ? intervals.Poll : intervals.Retry, cancellationToken);
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        using var span = Traces.StartPoll();
        span?.SetTag(SpanTags.Source, Key.ToString());
        try
        {
            var revision = await source.ReadAsync(cancellationToken);
            span?.SetTag(SpanTags.Commit, revision.Commit.Sha).SetTag(SpanTags.Branch, revision.Commit.Branch);
            var isNew = !ReferenceEquals(revision, _current);
            var hasRecovered = _lastError is not null;
            if (isNew && span is not null)
            {
                span.Keep();
                Traces.AddRevision(revision, span.Context);
            }

            _current = revision;
            _active = revision.IsValid ? revision : revision.LastValid;
            // The error ends last, so that no pass takes the previous revision for the head.
            _lastError = null;
            Interlocked.Increment(ref _successfulPolls);
            if (isNew || hasRecovered)
                Changed.Raise();
        }
        catch (DesiredSourceException exception)
        {
            span?.Fail(exception.Reason);
            if (_lastError?.Message != exception.Message)
            {
                logger.SourceReadFailed(exception.Reason, exception.Message);
                span?.Keep();
            }

            _lastError = exception;
            Interlocked.Increment(ref _failedPolls);
        }
        finally
        {
            span?.DiscardIfIdle();
        }
    }

    /// <summary>
    /// Returns the commit with the highest sequence number on the source's live resources. Starting from it ensures
    /// that sequence numbers never decrease, even after a restart or a force push.
    /// </summary>
    private (string? Sha, long Number) FindLastUsedCommit() =>
        ListLiveResources()
            .Select(live =>
                (
                    live.Annotation(MetadataKeys.Commit),
                    long.TryParse(live.Annotation(MetadataKeys.Sequence), out var used) ? used : 0
                )
            )
            .OrderByDescending(used => used.Item2)
            .ThenBy(used => used.Item1, StringComparer.Ordinal)
            .FirstOrDefault();

    private bool KeepsLiveResources(Revision revision) =>
        ListLiveResources()
            .All(live =>
                revision.Resources.TryGetValue(ResourceKinds.ResourceOf(live.Key), out var desired)
                && desired.Hash == live.Annotation(MetadataKeys.DesiredHash)
            );

    private IEnumerable<KubeObject> ListLiveResources()
    {
        var sourceLabel = MetadataKeys.SourceLabelOf(source.Key);
        return ResourceKinds
            .All.SelectMany(kind => caches.Of(kind.Type).Snapshot.Values)
            .Where(live => live.Label(MetadataKeys.Source) == sourceLabel);
    }
}
