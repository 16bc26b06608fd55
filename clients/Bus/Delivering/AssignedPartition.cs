using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// The queues and offsets of one assigned partition. The lock of <see cref="PumpDispatcher"/> guards this state. The
/// tokens and <see cref="WaitUntilIdle"/> are thread-safe.
/// </summary>
[SuppressMessage(
    "Design",
    "CA1001",
    Justification = "The token sources have no timers or wait handles to free, and handlers may keep the token."
)]
internal sealed class AssignedPartition(int partition)
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly CancellationTokenSource _lost = new();
    private readonly ManualResetEventSlim _idle = new(initialState: true);
    private long? _lastTakenOffset;
    private int _running;

    public int Partition => partition;

    public OffsetTracker Offsets { get; } = new();

    /// <summary>The unfinished events by key.</summary>
    public Dictionary<string, DeliveryQueue> Queues { get; } = [];

    /// <summary>The memory that the events in <see cref="Queues"/> use.</summary>
    public long BufferedBytes { get; set; }

    /// <summary>Canceled when no further handler may start.</summary>
    public CancellationToken Stopping => _stopping.Token;

    /// <summary>Canceled when the running handlers must stop.</summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>Returns the low-water mark, or null if it has not changed since the last call.</summary>
    public (int Partition, long Offset)? TakeCommittableOffset()
    {
        if (Offsets.LowWaterMark is not { } offset || offset == _lastTakenOffset)
            return null;
        _lastTakenOffset = offset;
        return (partition, offset);
    }

    public void Stop() => _stopping.Cancel();

    public void Abort()
    {
        _stopping.Cancel();
        _lost.Cancel();
    }

    public bool WaitUntilIdle(TimeSpan timeout) => _idle.Wait(timeout < TimeSpan.Zero ? TimeSpan.Zero : timeout);

    public void OnDeliveryStarted()
    {
        if (++_running == 1)
            _idle.Reset();
    }

    public void OnDeliveryFinished()
    {
        if (--_running == 0)
            _idle.Set();
    }
}
