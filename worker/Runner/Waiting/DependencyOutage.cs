using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>
/// The failures of all changes that need one Kafka cluster, registry or Connect cluster. A few changes wait for their
/// own timeout. The others share one, so that thousands of queued changes do not each wait in turn. Thread-safe.
/// </summary>
/// <param name="timeout">How long the dependency may fail before the changes that share a timeout fail.</param>
/// <param name="assignment">Reports whether the worker has stopped reading events; null if it reads none.</param>
internal sealed class DependencyOutage(TimeProvider time, TimeSpan timeout, WorkerAssignment? assignment)
{
    /// <summary>The number of changes with their own timeout. The reconciler's canaries must fit into it.</summary>
    private const int MaxLongWaits = 8;

    /// <summary>
    /// The shared timeout while the waiting changes keep the worker from reading those of other clusters.
    /// </summary>
    private static readonly TimeSpan BacklogTimeout = TimeSpan.FromSeconds(10);

    /// <summary>How long a call that timed out stands in for the calls of other changes.</summary>
    private static readonly TimeSpan TimeoutValidity = TimeSpan.FromSeconds(20);

    private readonly Lock _gate = new();
    private int _longWaits;
    private int _waiters;
    private long _successes;
    private long? _failingSince;
    private long _renewedAt;
    private long _failedAt;
    private (ServerApiException Failure, long At)? _timedOut;

    /// <summary>Whether the shared timeout has expired.</summary>
    public bool IsOverdue
    {
        get
        {
            lock (_gate)
            {
                if (_failingSince is not { } since)
                    return false;
                return time.GetElapsedTime(_renewedAt) > timeout
                    || (assignment?.IsBacklogged == true && time.GetElapsedTime(since) > BacklogTimeout);
            }
        }
    }

    /// <summary>The failure of a recent call that timed out; null if there was none since the last success.</summary>
    public ServerApiException? RecentTimeout
    {
        get
        {
            lock (_gate)
                return _timedOut is { } last && time.GetElapsedTime(last.At) < TimeoutValidity ? last.Failure : null;
        }
    }

    /// <summary>Whether so many changes wait for the dependency that most of them must poll less often.</summary>
    public bool IsCrowded => Volatile.Read(ref _waiters) > MaxLongWaits;

    /// <summary>The number of changes that have succeeded. A new success shows that the dependency works.</summary>
    public long Successes => Interlocked.Read(ref _successes);

    public void AddWaiter() => Interlocked.Increment(ref _waiters);

    public void RemoveWaiter() => Interlocked.Decrement(ref _waiters);

    /// <returns>False if the maximum number of changes already wait for their own timeout.</returns>
    public bool TryBeginLongWait()
    {
        lock (_gate)
        {
            if (_longWaits == MaxLongWaits)
                return false;
            _longWaits++;
            return true;
        }
    }

    public void EndLongWait()
    {
        lock (_gate)
            _longWaits--;
    }

    /// <param name="timedOut">The failure, if the call took long to fail; otherwise null.</param>
    /// <param name="isStarting">A worker is creating the dependency, which renews the shared timeout.</param>
    public void RecordFailure(ServerApiException? timedOut, bool isStarting)
    {
        lock (_gate)
        {
            var now = time.GetTimestamp();
            var isNewOutage = _failingSince is null || time.GetElapsedTime(_failedAt) > timeout + TimeoutValidity;
            if (isNewOutage)
                _failingSince = now;
            if (isNewOutage || isStarting)
                _renewedAt = now;
            _failedAt = now;
            if (timedOut is not null)
                _timedOut = (timedOut, now);
        }
    }

    public void RecordSuccess()
    {
        Interlocked.Increment(ref _successes);
        lock (_gate)
        {
            _failingSince = null;
            _timedOut = null;
        }
    }
}
