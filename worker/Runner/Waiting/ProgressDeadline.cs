namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>
/// The progress deadline of one piece of work. It expires only when the work makes no progress. The total time is
/// unlimited, because log recovery may take an hour. Not thread-safe.
/// </summary>
/// <param name="timeout">The maximum time without progress.</param>
/// <param name="getVersion">Returns the current version of the watch caches.</param>
/// <param name="waitForChange">Completes when the caches pass the given version, or after the poll interval.</param>
internal sealed class ProgressDeadline(
    TimeProvider time,
    TimeSpan timeout,
    Func<long> getVersion,
    Func<long, CancellationToken, Task> waitForChange
)
{
    /// <summary>
    /// A backoff lasts for this share of the time without progress, which limits the delay that it adds.
    /// </summary>
    private const double BackoffShare = 0.05;

    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(10);

    private string _fingerprint = "";
    private long _fingerprintChangedAt = time.GetTimestamp();
    private long _lastProgressAt = time.GetTimestamp();
    private long _observedVersion;

    /// <summary>The maximum time without progress.</summary>
    public TimeSpan Timeout { get; set; } = timeout;

    /// <summary>
    /// Whether the deadline cannot expire, because another component limits the work in progress. The time still
    /// counts, so work that restarts repeatedly must succeed within the timeout.
    /// </summary>
    public bool IsSuspended { get; set; }

    /// <summary>
    /// Records the version of the watch caches. Call it before each observation, so that a later change ends the next
    /// wait.
    /// </summary>
    public void BeginObservation() => _observedVersion = getVersion();

    /// <summary>Restarts the timeout.</summary>
    public void Renew() => _lastProgressAt = time.GetTimestamp();

    /// <summary>Waits until the next observation is due.</summary>
    /// <param name="fingerprint">A value that changes when the work makes progress.</param>
    /// <returns>False if the deadline has expired.</returns>
    public async Task<bool> WaitAsync(string fingerprint, CancellationToken cancellationToken)
    {
        if (HasExpired(fingerprint))
            return false;
        await waitForChange(_observedVersion, cancellationToken);
        return true;
    }

    /// <summary>
    /// Like <see cref="WaitAsync"/>, for work whose observation lists objects from the API server. The longer the work
    /// makes no progress, the more polls it skips. A watch event still ends the wait immediately.
    /// </summary>
    /// <param name="supersededToken">Ends the backoff, so that a newer change does not wait for it.</param>
    public async Task<bool> WaitWithBackoffAsync(
        string fingerprint,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        if (HasExpired(fingerprint))
            return false;

        var startedAt = time.GetTimestamp();
        var backoff = time.GetElapsedTime(_fingerprintChangedAt, startedAt) * BackoffShare;
        do
        {
            await waitForChange(_observedVersion, stoppingToken);
        } while (
            getVersion() == _observedVersion
            && !supersededToken.IsCancellationRequested
            && time.GetElapsedTime(startedAt) < (backoff < MaxBackoff ? backoff : MaxBackoff)
        );
        return true;
    }

    /// <summary>Records the progress and returns whether the deadline has expired.</summary>
    /// <param name="fingerprint">A value that changes when the work makes progress.</param>
    public bool HasExpired(string fingerprint)
    {
        if (fingerprint != _fingerprint)
        {
            _fingerprint = fingerprint;
            _lastProgressAt = _fingerprintChangedAt = time.GetTimestamp();
        }

        return !IsSuspended && time.GetElapsedTime(_lastProgressAt) > Timeout;
    }
}
