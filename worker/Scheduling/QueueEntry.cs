using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>The scheduling state of one selected object. Only its dispatcher uses it.</summary>
internal sealed class QueueEntry(KubeObject live)
{
    /// <summary>The limit is low, because the loops report and repair the effects of an outage.</summary>
    private static readonly Backoff Backoff = new(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5));

    private int _retries;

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
        NotBefore = now + Backoff.First;
        return Backoff.Delay(_retries++);
    }

    public void RecordSuccess() => _retries = 0;
}
