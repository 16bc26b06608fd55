using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Controllers.Scheduling;

/// <summary>The scheduling state of one selected object. Only its dispatcher uses it.</summary>
internal sealed class QueueEntry(KubeObject live)
{
    private static readonly TimeSpan FirstRetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>The limit is low, because the loops report and repair the effects of an outage.</summary>
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromSeconds(5);

    private TimeSpan _retryDelay = FirstRetryDelay;

    public ObjectKey Key { get; } = live.Key;

    public WorkItem Item { get; } = new(live);

    /// <summary>Whether a reconciliation or the release is in progress.</summary>
    public bool IsRunning { get; set; }

    /// <summary>Whether the object, its parent or the assignment has changed during the current run.</summary>
    public bool HasChanged { get; set; }

    /// <summary>Whether another input has changed during the current run.</summary>
    public bool IsTriggered { get; set; }

    /// <summary>The earliest start after a trigger. A failure may write the status, which is a trigger.</summary>
    public TimeSpan NotBefore { get; private set; }

    /// <returns>The delay of the retry.</returns>
    public TimeSpan RecordFailure(TimeSpan now)
    {
        NotBefore = now + FirstRetryDelay;
        var delay = _retryDelay;
        _retryDelay = delay * 2 < MaxRetryDelay ? delay * 2 : MaxRetryDelay;
        return delay;
    }

    public void RecordSuccess() => _retryDelay = FirstRetryDelay;
}
