namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Collects the drift of one source, and does not repeat it until it has been gone for some time. Only
/// <see cref="RecordRequested"/> is thread-safe.
/// </summary>
internal sealed class DriftCollector(TimeProvider time)
{
    /// <summary>How long drift must be gone before it counts as new again.</summary>
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMinutes(10);

    private readonly Lock _gate = new();
    private readonly Dictionary<Problem, long> _lastSeen = [];
    private Dictionary<ResourceKey, (Change Change, Cause.FromDrift Cause)> _requested = [];

    /// <summary>
    /// Records the drift among the changes of a pass. Drift is usually reverted before an assessment could see it in a
    /// plan.
    /// </summary>
    public void RecordRequested(IReadOnlyList<Change> changes)
    {
        lock (_gate)
        {
            foreach (var change in changes)
            {
                if (change is { IsUnmanaged: false, Cause: Cause.FromDrift drift })
                    _requested[change.Key] = (change, drift);
            }
        }
    }

    /// <summary>Returns the new drift since the last call, with the commit that was active.</summary>
    /// <param name="failed">The resources that failed. Their servers differ too, which is not drift.</param>
    public List<(Commit? Commit, Problem Problem)> TakeNew(IReadOnlySet<ResourceKey> failed)
    {
        Dictionary<ResourceKey, (Change Change, Cause.FromDrift Cause)> requested;
        lock (_gate)
        {
            requested = _requested;
            _requested = [];
        }

        foreach (var (problem, seenAt) in _lastSeen)
        {
            if (time.GetElapsedTime(seenAt) >= QuietPeriod)
                _lastSeen.Remove(problem);
        }

        List<(Commit? Commit, Problem Problem)> found = [];
        foreach (var (change, drift) in requested.Values.Where(entry => !failed.Contains(entry.Change.Key)))
        {
            var problem = Problem.Of(change, drift);
            if (!_lastSeen.ContainsKey(problem))
                found.Add((drift.Commit, problem));
            _lastSeen[problem] = time.GetTimestamp();
        }

        return found;
    }
}
