namespace GitOpsKafka.Reconciler.Feedback;

/// <summary>
/// Decides when unfinished work counts as failed. A deadline limits the time without progress, and never the total
/// time. It ends when an assessment does not check it. Not thread-safe.
/// </summary>
/// <param name="applyTimeout">See <see cref="FeedbackOptions.ApplyTimeout"/>.</param>
/// <param name="progressTimeout">See <see cref="FeedbackOptions.ProgressTimeout"/>.</param>
internal sealed class ProgressDeadlines(TimeProvider time, TimeSpan applyTimeout, TimeSpan progressTimeout)
{
    /// <summary>
    /// The number of fingerprints that a wait keeps. Work that only alternates between them is stuck.
    /// </summary>
    private const int MaxFingerprints = 16;

    private Dictionary<ResourceKey, Wait> _previous = [];
    private Dictionary<ResourceKey, Wait> _current = [];

    public void BeginAssessment()
    {
        _previous = _current;
        _current = [];
    }

    /// <summary>Returns whether the previous assessment checked a deadline of the resource.</summary>
    public bool IsRunning(ResourceKey key) => _previous.ContainsKey(key);

    /// <summary>
    /// Returns the failure of a change that has not written its resource, or null. A resource that admission denies is
    /// never written, so no status reports that failure. A failure that the status reported before the change does not
    /// count yet, because the change may be its fix.
    /// </summary>
    public BlockReason? CheckUnwritten(Change change, ReportedProgress? state)
    {
        var failure = state is { State: ProgressState.Failed } ? state.Problem : null;
        var wait = Continue(change.Key, change.Desired?.Hash ?? "delete", failure);
        if (time.GetElapsedTime(wait.ProgressAt) < applyTimeout)
            return failure == wait.EarlierFailure ? null : failure;
        return state?.Problem
            ?? Missed($"not applied within {GoDuration.Format(applyTimeout)}; {AuditHint(change.Key)}");
    }

    /// <summary>Returns the failure of work on a resource that is already written, or null.</summary>
    /// <param name="generation">The generation of the live resource. Another one starts a new deadline.</param>
    /// <param name="missingParent">The wait for a parent that the status reports; null if there is none.</param>
    public BlockReason? CheckWritten(ResourceKey key, long generation, ProgressSign sign, BlockReason? missingParent)
    {
        var wait = Continue(key, $"generation {generation}", null);
        RecordProgress(wait, sign);
        if (FindLastingPodCause(wait, sign) is { } cause)
            return Missed(cause);

        // A pod's cause can take five minutes to appear in the status, and the failure should name it.
        var timeout = sign.Step is null || missingParent is not null ? applyTimeout : applyTimeout * 2;
        if (sign.IsLongRunning)
            timeout = progressTimeout + (sign.AllowedWait ?? TimeSpan.Zero);
        if (time.GetElapsedTime(wait.ProgressAt) < timeout)
            return null;
        var detail = sign.Step ?? $"no result was reported; {AuditHint(key)}";
        return missingParent ?? Missed($"no progress for {GoDuration.Format(timeout)}: {detail}");
    }

    /// <summary>Returns the failure of a change that is ordered after other changes, or null.</summary>
    /// <param name="isOtherWorkLeft">Whether a change with its own deadline is unfinished.</param>
    public BlockReason? CheckOrdered(ResourceKey key, BlockReason block, bool isOtherWorkLeft)
    {
        var wait = Continue(key, block.Code, null);
        if (isOtherWorkLeft)
            wait.ProgressAt = time.GetTimestamp();
        return time.GetElapsedTime(wait.ProgressAt) < applyTimeout * 2 ? null : Missed(block.Explanation);
    }

    private void RecordProgress(Wait wait, ProgressSign sign)
    {
        if (sign.AllowedWait is null)
            wait.ProgressAt = time.GetTimestamp();
        if (wait.Fingerprints.Contains(sign.Fingerprint))
            return;
        if (wait.Fingerprints.Count == MaxFingerprints)
            wait.Fingerprints.Dequeue();
        wait.Fingerprints.Enqueue(sign.Fingerprint);
        wait.ProgressAt = time.GetTimestamp();
    }

    /// <summary>
    /// Each restart of a crashing pod changes the status and can hide the cause, which is no progress.
    /// </summary>
    private string? FindLastingPodCause(Wait wait, ProgressSign sign)
    {
        if (sign.Pods is not { } pods)
        {
            wait.PodRunningSince ??= time.GetTimestamp();
            if (time.GetElapsedTime(wait.PodRunningSince.Value) >= applyTimeout)
                wait.PodFailingSince = null;
            return null;
        }

        wait.PodRunningSince = null;
        wait.PodFailingSince ??= time.GetTimestamp();
        return time.GetElapsedTime(wait.PodFailingSince.Value) >= applyTimeout ? pods.Describe() : null;
    }

    private Wait Continue(ResourceKey key, string goal, BlockReason? failure)
    {
        if (!_previous.TryGetValue(key, out var wait) || wait.Goal != goal)
            wait = new Wait(goal, failure) { ProgressAt = time.GetTimestamp() };
        _current[key] = wait;
        return wait;
    }

    private static BlockReason Missed(string explanation) => new(ReportedProgress.DeadlineReason, explanation);

    private static string AuditHint(ResourceKey key) => $"run: gitopskafka audit list --resource {key}";

    /// <param name="goal">Identifies what the resource waits for. Another goal starts a new wait.</param>
    private sealed class Wait(string goal, BlockReason? earlierFailure)
    {
        public string Goal => goal;

        public BlockReason? EarlierFailure => earlierFailure;

        public Queue<string> Fingerprints { get; } = new();

        public long ProgressAt { get; set; }

        public long? PodFailingSince { get; set; }

        public long? PodRunningSince { get; set; }
    }
}
