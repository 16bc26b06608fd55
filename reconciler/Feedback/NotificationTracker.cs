namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Decides when the problems of one source are notified: once when a problem begins, and once when it has ended. It
/// collects them into one notification for each commit. Only <see cref="RecordRequested"/> is thread-safe.
/// </summary>
internal sealed class NotificationTracker(
    ResourceKey source,
    FeedbackOptions options,
    TimeProvider time,
    Action<Notification> send
)
{
    private readonly Dictionary<Subject, Incident> _incidents = [];
    private readonly DriftCollector _drift = new(time);
    private readonly ActionCollector _actions = new(time);
    private readonly List<(Commit? Commit, Problem Problem)> _unsentDrift = [];
    private long? _batchStartedAt;
    private long? _sentAt;

    private enum Aspect
    {
        Reading,
        Validation,
        Applying,
        Observing,
        DelayedDeletion,
    }

    /// <summary>Whether a message waits to be sent, so that <see cref="Update"/> must be called again.</summary>
    public bool IsCollecting => _batchStartedAt is not null || _incidents.Values.Any(open => open.EndedAt is not null);

    /// <inheritdoc cref="DriftCollector.RecordRequested"/>
    public void RecordRequested(IReadOnlyList<Change> changes) => _drift.RecordRequested(changes);

    /// <summary>
    /// Continues the problems that the stored statuses report, so that their end is notified. Those that persist are
    /// notified again, because nothing shows whether the earlier process delivered them.
    /// </summary>
    /// <param name="conditions">The conditions of the source.</param>
    public void Inherit(IEnumerable<Condition> conditions, IEnumerable<KubeObject> resources)
    {
        foreach (var condition in conditions)
        {
            if (condition is { Type: "Stalled", Status: "True", Reason: "RevisionRejected" })
                Open(Aspect.Validation, source).NotifiedReason = condition.Reason;
            else if (
                condition is { Type: "Reconciling", Status: "True" }
                && condition.Reason is not ("Reading" or MissingResources.ConditionReason)
            )
                Open(Aspect.Reading, source).NotifiedReason = condition.Reason;
        }

        foreach (var live in resources)
        {
            if (ReportedProblemOf(live) is { } problem)
                Open(Aspect.Applying, ResourceKinds.ResourceOf(live.Key)).NotifiedReason = problem.Code;
        }
    }

    /// <param name="latest">The newest revision; null until the repository has been read.</param>
    /// <param name="readError">Why the last poll failed; null if it succeeded.</param>
    /// <param name="progress">The progress of the active revision; null if none has been planned.</param>
    public void Update(Revision? latest, DesiredSourceException? readError, RevisionProgress? progress)
    {
        var present = Collect(latest, readError, progress);
        foreach (var (subject, incident) in _incidents)
        {
            if (present.Contains(subject) || MayPersist(subject, latest, progress))
                incident.EndedAt = null;
            else if (incident.NotifiedReason is null || subject.Aspect == Aspect.DelayedDeletion)
                _incidents.Remove(subject);
            else
                End(incident, subject.IsAboutSource ? latest?.Commit : progress?.Commit);
        }

        var hasUnsent = _unsentDrift.Count > 0 || _actions.HasUnsent;
        if (!hasUnsent && !_incidents.Values.Any(incident => incident.HasUnsent || HasRecovered(incident)))
        {
            _batchStartedAt = null;
            return;
        }

        _batchStartedAt ??= time.GetTimestamp();
        var isTooSoon = _sentAt is { } sentAt && time.GetElapsedTime(sentAt) < options.NotificationInterval;
        if (!isTooSoon && time.GetElapsedTime(_batchStartedAt.Value) >= options.NotificationDelay)
            Send();
    }

    /// <summary>Adds the current problems to their incidents, and returns their subjects.</summary>
    private HashSet<Subject> Collect(Revision? latest, DesiredSourceException? readError, RevisionProgress? progress)
    {
        HashSet<Subject> present = [];
        if (latest is { IsValid: false })
            Find(Aspect.Validation, source).Add(latest);
        if (readError is not null)
            Find(Aspect.Reading, source).Add(Problem.Of(source, readError), readError.Commit ?? latest?.Commit);
        if (progress is null)
            return present;

        _actions.Update(progress);
        AddAll(Aspect.Applying, progress.Problems, progress.Commit);
        AddAll(Aspect.Observing, progress.Unapplied, progress.Commit);
        AddAll(Aspect.DelayedDeletion, progress.Scheduled, progress.Commit);
        var failed = progress.Problems.Where(problem => problem.Type == ProblemType.Failed);
        _unsentDrift.AddRange(_drift.TakeNew(failed.Select(problem => problem.Resource).ToHashSet()));
        return present;

        void AddAll(Aspect aspect, IReadOnlyList<Problem> problems, Commit commit)
        {
            foreach (var problem in problems)
                Find(aspect, problem.Resource).Add(problem, commit);
        }

        Incident Find(Aspect aspect, ResourceKey resource)
        {
            present.Add(new Subject(aspect, resource));
            return Open(aspect, resource);
        }
    }

    /// <summary>
    /// A recovery needs evidence. During a retry, the status reports progress instead of the failure.
    /// </summary>
    private static bool MayPersist(Subject subject, Revision? latest, RevisionProgress? progress) =>
        subject.IsAboutSource
            ? latest is null
            : progress is null or { IsPartial: true }
                || progress.Unfinished.Contains(subject.Resource)
                || progress.Unsettled.Contains(subject.Resource);

    private void End(Incident incident, Commit? commit)
    {
        if (incident.EndedAt is not null)
            return;
        incident.DiscardUnsent();
        incident.EndedAt = time.GetTimestamp();
        incident.EndedIn = commit;
    }

    /// <summary>
    /// A problem that returns within the interval has not ended, which limits the messages if it flaps.
    /// </summary>
    private bool HasRecovered(Incident incident) =>
        incident.EndedAt is { } endedAt && time.GetElapsedTime(endedAt) >= options.NotificationInterval;

    private void Send()
    {
        List<(Commit? Commit, Problem Problem)> batch = [.. _unsentDrift, .. _actions.TakeUnsent()];
        HashSet<ResourceKey> recovered = [];
        foreach (var (subject, incident) in _incidents)
        {
            batch.AddRange(incident.TakeUnsent());
            if (!HasRecovered(incident))
                continue;
            _incidents.Remove(subject);
            var end = new Problem(
                ProblemType.Recovered,
                subject.Resource,
                incident.NotifiedReason!,
                "the problem has ended"
            );
            if (recovered.Add(subject.Resource))
                batch.Add((incident.EndedIn, end));
        }

        foreach (var group in batch.GroupBy(entry => entry.Commit?.Sha, StringComparer.Ordinal))
        {
            Problem[] problems = [.. group.Select(entry => entry.Problem)];
            send(Notification.Of(source, group.First().Commit, problems, time.GetUtcNow()));
        }

        _unsentDrift.Clear();
        _batchStartedAt = null;
        _sentAt = time.GetTimestamp();
    }

    private Incident Open(Aspect aspect, ResourceKey resource)
    {
        var subject = new Subject(aspect, resource);
        if (!_incidents.TryGetValue(subject, out var incident))
            _incidents[subject] = incident = new Incident();
        return incident;
    }

    private static BlockReason? ReportedProblemOf(KubeObject live)
    {
        if (ReportedProgress.Of(live) is { State: ProgressState.Failed } failed)
            return failed.Problem;
        return
            ReportedBlock.Of(live)?.Reason is { } block
            && block.Code is not (ObserveMode.BlockCode or ReportedProgress.SuspendedReason)
            && !DeletionDelays.IsCauseOf(block.Code)
            && ReasonClasses.Of(block.Code) != ReasonClass.Ordering
            ? block
            : null;
    }

    private sealed record Subject(Aspect Aspect, ResourceKey Resource)
    {
        public bool IsAboutSource => Aspect is Aspect.Reading or Aspect.Validation;
    }
}
