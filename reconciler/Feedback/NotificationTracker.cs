using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Decides when the problems of one source are notified. It collects new problems into one notification, and does not
/// repeat a problem until it has been gone for some time. Only <see cref="RecordRequested"/> is thread-safe.
/// </summary>
internal sealed class NotificationTracker(
    ResourceKey source,
    FeedbackOptions options,
    TimeProvider time,
    Action<Notification> send
)
{
    /// <summary>How long a problem must be gone before it counts as new again.</summary>
    internal static readonly TimeSpan QuietPeriod = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<Identity, long> _lastSeen = [];
    private readonly Dictionary<Identity, Problem> _batch = [];
    private Dictionary<ResourceKey, (Change Change, Cause.FromDrift Cause)> _drift = [];
    private string? _rejectedSha;
    private List<Problem> _rejections = [];
    private long? _batchStartedAt;
    private long? _sentAt;

    /// <summary>Whether problems wait to be sent, so that <see cref="Update"/> must be called again.</summary>
    public bool IsCollecting => _batchStartedAt is not null;

    /// <summary>
    /// Records the drift among the changes of a pass. Drift is usually reverted before the next
    /// <see cref="Update"/> could see it in a plan.
    /// </summary>
    public void RecordRequested(IReadOnlyList<Change> changes)
    {
        lock (_gate)
        {
            foreach (var change in changes)
            {
                if (change is { IsUnmanaged: false, Cause: Cause.FromDrift drift })
                    _drift[change.Key] = (change, drift);
            }
        }
    }

    /// <param name="latest">The newest revision; null until the repository has been read.</param>
    /// <param name="readError">Why the last poll failed; null if it succeeded.</param>
    /// <param name="progress">The progress of the active revision; null if none has been planned.</param>
    public void Update(Revision? latest, DesiredSourceException? readError, RevisionProgress? progress)
    {
        List<Problem> current = [.. progress?.Problems ?? []];
        if (readError is not null)
            current.Add(new Problem(ProblemType.Failed, source, readError.Reason, readError.Message));
        var failed = current.Where(problem => problem.Type == ProblemType.Failed).Select(problem => problem.Resource);
        // The server of a failed resource also differs from the manifest, which is not drift.
        current.AddRange(TakeDrift([.. failed]));
        Collect(current, progress?.Unfinished ?? new HashSet<ResourceKey>());
        CollectRejections(latest);

        if (_batch.Count + _rejections.Count == 0)
        {
            _batchStartedAt = null;
            return;
        }

        _batchStartedAt ??= time.GetTimestamp();
        var isTooSoon = _sentAt is { } sentAt && time.GetElapsedTime(sentAt) < options.NotificationInterval;
        if (isTooSoon || time.GetElapsedTime(_batchStartedAt.Value) < options.NotificationDelay)
            return;
        send(Notification.Of(source, latest?.Commit, [.. _rejections, .. _batch.Values], time.GetUtcNow()));
        _batch.Clear();
        _rejections = [];
        _batchStartedAt = null;
        _sentAt = time.GetTimestamp();
    }

    private List<Problem> TakeDrift(HashSet<ResourceKey> except)
    {
        Dictionary<ResourceKey, (Change Change, Cause.FromDrift Cause)> drift;
        lock (_gate)
        {
            drift = _drift;
            _drift = [];
        }

        return
        [
            .. drift
                .Values.Where(entry => !except.Contains(entry.Change.Key))
                .Select(entry => Problem.Of(entry.Change, entry.Cause)),
        ];
    }

    private void Collect(List<Problem> current, IReadOnlySet<ResourceKey> unfinished)
    {
        var now = time.GetTimestamp();
        var present = current.Select(Identity.Of).ToHashSet();
        foreach (var (identity, seenAt) in _lastSeen.ToList())
        {
            var isDrift = identity.Type == ProblemType.Drift;
            // During a retry, the status reports progress instead of the failure.
            var persists = !isDrift && (present.Contains(identity) || unfinished.Contains(identity.Resource));
            if (persists)
                _lastSeen[identity] = now;
            else if (!isDrift && _batch.Remove(identity))
                _lastSeen.Remove(identity);
            else if (time.GetElapsedTime(seenAt) >= QuietPeriod)
                _lastSeen.Remove(identity);
        }

        foreach (var problem in current)
        {
            var identity = Identity.Of(problem);
            if (!_lastSeen.ContainsKey(identity))
                _batch[identity] = problem;
            _lastSeen[identity] = now;
        }
    }

    /// <summary>Collects the errors of a rejected commit once, and discards them when a newer commit arrives.</summary>
    private void CollectRejections(Revision? latest)
    {
        var rejected = latest is { IsValid: false } ? latest : null;
        if (rejected?.Commit.Sha == _rejectedSha)
            return;
        _rejectedSha = rejected?.Commit.Sha;
        _rejections = rejected is null ? [] : [.. Problem.Of(rejected)];
    }

    /// <summary>Identifies a problem across retries. The message of a failure can differ in every attempt.</summary>
    private sealed record Identity(ProblemType Type, ResourceKey Resource, string Detail)
    {
        public static Identity Of(Problem problem) =>
            new(problem.Type, problem.Resource, problem.Type == ProblemType.Drift ? problem.Message : problem.Reason);
    }
}
