namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Finds changes that are reported as in progress but make no progress, because their request may be lost. The timeout
/// doubles with each repeated request, so that a paused rolling restart is requested rarely. Not thread-safe.
/// </summary>
internal sealed class ProgressWatchdog(TimeProvider time, TimeSpan firstTimeout)
{
    private const int MaxDoublings = 4;

    /// <summary>A worker that has a request writes the first status within this time.</summary>
    private static readonly TimeSpan StatusTimeout = TimeSpan.FromSeconds(30);

    private readonly Dictionary<ResourceKey, (string Fingerprint, long Since, int Repeats)> _inProgress = [];

    /// <summary>Updates the timers from the plan of a pass.</summary>
    public void Update(Plan plan)
    {
        var current = plan.Changes.Where(change => change.IsInProgress).ToDictionary(change => change.Key, Fingerprint);
        foreach (var key in _inProgress.Keys.Where(key => !current.ContainsKey(key)).ToList())
            _inProgress.Remove(key);
        foreach (var (key, fingerprint) in current)
        {
            if (!_inProgress.TryGetValue(key, out var entry) || entry.Fingerprint != fingerprint)
                _inProgress[key] = (fingerprint, time.GetTimestamp(), 0);
        }
    }

    public bool HasTimedOut(Change change)
    {
        var timeout = change.LacksStatus && StatusTimeout < firstTimeout ? StatusTimeout : firstTimeout;
        return _inProgress.TryGetValue(change.Key, out var entry)
            && time.GetElapsedTime(entry.Since) >= timeout * (1 << entry.Repeats);
    }

    /// <summary>Records a published request.</summary>
    public void RecordRequest(ResourceKey key)
    {
        if (_inProgress.TryGetValue(key, out var entry))
            _inProgress[key] = (entry.Fingerprint, time.GetTimestamp(), Math.Min(entry.Repeats + 1, MaxDoublings));
    }

    /// <summary>
    /// Returns a text that changes when the change makes progress. It leaves out the change ID, which differs with each
    /// commit, and the effects in Kafka, which are missing from the plan whenever the cached view has expired.
    /// </summary>
    private static string Fingerprint(Change change)
    {
        var effects = change.Effects.Where(effect => effect is IProgressEffect or Effect.ApplyObject);
        return $"{change.Desired?.Hash} {change.Step} {string.Join("; ", effects.Select(effect => effect.Describe()))}";
    }
}
