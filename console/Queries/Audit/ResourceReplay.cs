namespace GitOpsKafka.Queries.Audit;

/// <summary>
/// Replays the events of one resource up to a time. The state is the manifest of the last change that succeeded. Not
/// thread-safe.
/// </summary>
internal sealed class ResourceReplay(ResourceKey key, DateTimeOffset at)
{
    /// <summary>How much later than its outcome a request may be dated, because another node wrote it.</summary>
    public static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(5);

    /// <summary>The requests that have not succeeded, by change id.</summary>
    private readonly Dictionary<string, PlatformEvent.ChangeRequested> _pending = new(StringComparer.Ordinal);
    private readonly HashSet<string> _succeeded = new(StringComparer.Ordinal);

    /// <summary>The outcomes that precede their request in the topic, as those of the event cluster can.</summary>
    private readonly Dictionary<string, DateTimeOffset> _earlyOutcomes = new(StringComparer.Ordinal);

    private ChangeOperation? _firstOperation;
    private PastResource? _state;
    private PastResource? _lastApplied;
    private string? _awaitedDeletion;
    private DateTimeOffset _lastSuccess;
    private bool _isManagedByGit;
    private (string ChangeId, DateTimeOffset Time)? _lastStart;

    /// <summary>Whether the log has a change of the resource. A rejected write or a Git source has none.</summary>
    public bool HasChanges => _firstOperation is not null || _earlyOutcomes.Count > 0;

    /// <summary>Adds the next event of the resource, in topic order.</summary>
    public void Add(EventEnvelope envelope)
    {
        if (envelope.Data is PlatformEvent.ChangeRequested request)
        {
            AddRequest(request, envelope.Time);
            return;
        }

        if (envelope.Time > at)
            return;
        switch (envelope.Data)
        {
            case PlatformEvent.ChangeStarted started:
                _lastStart = (started.ChangeId, envelope.Time);
                break;
            case PlatformEvent.ChangeApplied or PlatformEvent.ChangeUnchanged:
                AddSuccess(ChangeHistory.IdOf(envelope.Data)!, envelope.Time);
                break;
            // The request of a new leader can precede the outcome that discards the same request of its predecessor.
            case PlatformEvent.ChangeSuperseded { FormerLeader: null } superseded:
                _pending.Remove(superseded.ChangeId);
                // No successor follows a cancellation, and only a request annotation is ever canceled.
                if (superseded.IsCanceled == true && _lastStart?.ChangeId == superseded.ChangeId)
                    _lastStart = null;
                break;
            case PlatformEvent.AdmissionReviewed { IsAllowed: true, IsDryRun: false, Operation: "DELETE" } review:
                AddKubectlDeletion(review.User, envelope.Time);
                break;
        }
    }

    /// <summary>Returns the state after the events that were added.</summary>
    /// <param name="log">Describes how far back the log reaches.</param>
    public PastResource Complete(PastState log)
    {
        var state = _state ?? new PastResource(key, IsKnownToBeAbsent(log) ? Existence.Absent : Existence.Unknown);
        // After an admitted deletion, a finalizer keeps the resource until a worker has deleted its object.
        if (_awaitedDeletion is not null && _pending.ContainsKey(_awaitedDeletion))
            state = _lastApplied ?? state;
        if (state.Manifest is { } manifest)
            state = state with { Manifest = Redaction.OfManifest(manifest) };
        if (_earlyOutcomes.Values.Any(time => time > _lastSuccess))
            return new PastResource(key, Existence.Unknown);
        if (_lastStart is { } start && start.Time >= _lastSuccess && !_succeeded.Contains(start.ChangeId))
            return state with { UnfinishedChangeId = start.ChangeId };
        return state;
    }

    private bool IsKnownToBeAbsent(PastState log) =>
        log.IsCovered && (_firstOperation is null ? !log.HasLostEvents : _firstOperation == ChangeOperation.Create);

    private void AddRequest(PlatformEvent.ChangeRequested request, DateTimeOffset time)
    {
        _firstOperation ??= request.Operation;
        if (time - at > MaxClockSkew)
            return;
        if (time <= at)
            _succeeded.Remove(request.ChangeId);
        if (time <= at && request is { Operation: ChangeOperation.Delete, Cause.IsHandApplied: true })
            _awaitedDeletion = request.ChangeId;
        _pending[request.ChangeId] = request;
        if (_earlyOutcomes.Remove(request.ChangeId, out var outcomeTime))
            AddSuccess(request.ChangeId, outcomeTime);
    }

    private void AddSuccess(string changeId, DateTimeOffset time)
    {
        if (!_pending.Remove(changeId, out var request))
        {
            // A redelivered request has a second outcome, which says nothing new.
            if (!_succeeded.Contains(changeId))
                _earlyOutcomes[changeId] = time;
            return;
        }

        _succeeded.Add(changeId);
        _lastSuccess = time;
        _awaitedDeletion = null;
        if (!KeepsState(request))
            _state = _lastApplied = StateAfter(request, time);
        _isManagedByGit = !request.Cause.IsHandApplied;
    }

    /// <summary>A change that reverts drift or repeats the manifest is not what produced the state.</summary>
    private bool KeepsState(PlatformEvent.ChangeRequested request) =>
        request.Operation != ChangeOperation.Delete
        && request.Cause.IsHandApplied != _isManagedByGit
        && _state?.Manifest is { } manifest
        && JsonElement.DeepEquals(manifest, request.Manifest);

    private PastResource StateAfter(PlatformEvent.ChangeRequested request, DateTimeOffset time)
    {
        var cause = request.Cause;
        var isDeletion = request.Operation == ChangeOperation.Delete;
        return new PastResource(key, isDeletion ? Existence.Deleted : Existence.Exists)
        {
            Since = time,
            ChangeId = request.ChangeId,
            Cause = cause.Kind,
            Commit = cause.IsHandApplied || cause.IsCommitUnknown ? null : cause.Commit.Sha,
            Author = AuthorOf(cause),
            Manifest = isDeletion ? null : request.Manifest,
        };
    }

    /// <summary>A resource that Git manages is recreated after such a deletion, so its state stays.</summary>
    private void AddKubectlDeletion(string user, DateTimeOffset time)
    {
        if (_state is { State: Existence.Exists } && !_isManagedByGit)
            _state = new PastResource(key, Existence.Deleted)
            {
                Since = time,
                Cause = "kubectl",
                Author = user,
            };
    }

    private static string? AuthorOf(CauseData cause) =>
        cause switch
        {
            { IsCausedByCommit: true, Commit.Author.Length: > 0 } => cause.Commit.DescribeAuthors(),
            { Kind: "kubectl", Managers.IsDefaultOrEmpty: false } => string.Join(", ", cause.Managers),
            _ => null,
        };
}
