namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>The wait of one change for its Kafka cluster, registry or Connect cluster. Not thread-safe.</summary>
/// <param name="waitForPollInterval">Completes after one poll interval.</param>
internal sealed class DependencyWait(
    ProgressDeadline deadline,
    DependencyOutage outage,
    TimeProvider time,
    Func<CancellationToken, Task> waitForPollInterval
) : IDisposable
{
    /// <summary>The maximum number of poll intervals between the attempts of a change that backs off.</summary>
    private const int BackoffIntervals = 10;

    /// <summary>A call that takes this long to fail has timed out. A refused connection fails much sooner.</summary>
    private static readonly TimeSpan SlowFailureThreshold = TimeSpan.FromSeconds(2);

    private bool _isWaiter;
    private bool _isLongWait;
    private long? _calledAt;
    private long _observedSuccesses;

    /// <summary>
    /// Whether the last wait was one of many for the same dependency. A few of those changes keep polling. The others
    /// try again when one of them succeeds, and otherwise rarely.
    /// </summary>
    public bool IsBackingOff { get; private set; }

    /// <summary>Ends a backoff early, so that a newer change of the same resource does not wait for it.</summary>
    public CancellationToken SupersededToken { get; init; }

    /// <inheritdoc cref="ProgressDeadline.BeginObservation"/>
    public void BeginObservation()
    {
        deadline.BeginObservation();
        _observedSuccesses = outage.Successes;
    }

    /// <summary>
    /// Calls the dependency, and records that it works unless the result is a <see cref="StepResult.Requeue"/>.
    /// </summary>
    /// <inheritdoc cref="ProbeAsync"/>
    public async Task<T> CallAsync<T>(Func<Task<T>> call)
    {
        var result = await ProbeAsync(call);
        if (result is not StepResult.Requeue)
            outage.RecordSuccess();
        return result;
    }

    /// <summary>
    /// Calls the dependency, unless the call would only wait for the same timeout as other calls just did.
    /// </summary>
    /// <exception cref="ServerApiException">The call failed or was skipped.</exception>
    public async Task<T> ProbeAsync<T>(Func<Task<T>> call)
    {
        if (outage.RecentTimeout is { } failure && MustStop())
            throw new ServerApiException(isRejection: false, DescribeSkippedCall(failure), failure)
            {
                Server = failure.Server,
                Reason = failure.Reason,
            };
        _calledAt = time.GetTimestamp();
        var result = await call();
        _calledAt = null;
        return result;
    }

    /// <summary>Records that the dependency works, which another loop has shown.</summary>
    public void RecordSuccess() => outage.RecordSuccess();

    /// <summary>Waits for the next attempt.</summary>
    /// <param name="failure">The failure that caused the wait; null if the controller requested it.</param>
    /// <param name="dependency">The live resource of the dependency; null if it does not exist or was not read.</param>
    /// <returns>False if the change must fail and be left to the reconciler.</returns>
    public async Task<bool> WaitAsync(
        StepResult.Requeue wait,
        Exception? failure,
        KubeObject? dependency,
        CancellationToken cancellationToken
    )
    {
        var isSlow = _calledAt is { } calledAt && time.GetElapsedTime(calledAt) >= SlowFailureThreshold;
        _calledAt = null;
        if (!_isWaiter)
            outage.AddWaiter();
        _isWaiter = true;

        // Work that makes progress is not an outage. A manifest that the webhook denies has no status in which to
        // report a retry.
        var isOutage = wait.Progress.Length == 0 && failure is not AdmissionDeniedException;
        if (isOutage)
        {
            var isStarting = dependency is not null && IsBeingCreated(dependency);
            outage.RecordFailure(isSlow ? failure as ServerApiException : null, isStarting);
            if (MustStop())
                return false;
        }

        // A cluster that is being created or restored may take long, so each change of its status renews the timeout.
        var fingerprint = $"{dependency?.Status.Json?.GetRawText()} {wait.Progress}";
        var isWorking = wait.Progress.Length > 0 && !wait.IsQueued;
        IsBackingOff = outage.IsCrowded && !_isLongWait && !isWorking;
        if (!IsBackingOff)
            return await deadline.WaitAsync(fingerprint, cancellationToken);
        if (deadline.HasExpired(fingerprint))
            return false;
        for (var interval = 0; interval < BackoffIntervals; interval++)
        {
            await waitForPollInterval(cancellationToken);
            var hasRecovered = outage.Successes != _observedSuccesses;
            if (hasRecovered || SupersededToken.IsCancellationRequested || (isOutage && outage.IsOverdue))
                break;
        }

        return true;
    }

    public void Dispose()
    {
        if (_isLongWait)
            outage.EndLongWait();
        if (_isWaiter)
            outage.RemoveWaiter();
        _isLongWait = false;
        _isWaiter = false;
    }

    private bool MustStop()
    {
        _isLongWait = _isLongWait || outage.TryBeginLongWait();
        return !_isLongWait && outage.IsOverdue;
    }

    private static string DescribeSkippedCall(ServerApiException failure) =>
        $"not attempted, because a call for another resource just timed out: {failure.Message}";

    private static bool IsBeingCreated(KubeObject dependency) =>
        dependency.Generation == 1 && dependency.Status.Conditions.Any(condition => condition.Reason == "Progressing");
}
