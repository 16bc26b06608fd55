using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// The events that share one concurrency limit, such as the changes of one Kafka cluster. Events of different lanes
/// never wait for each other. The lock of <see cref="PumpDispatcher"/> guards this state, except for
/// <see cref="Slots"/>, which is thread-safe.
/// </summary>
/// <param name="maxStarted">The maximum number of events that run, or wait for a slot or a retry.</param>
internal sealed class DeliveryLane(LaneKey key, LaneSlots slots, int maxStarted)
{
    private Queue<DeliveryQueue> _waiting = new();
    private int _started;

    public LaneKey Key => key;

    /// <summary>Has one slot for each handler that may run.</summary>
    public LaneSlots Slots => slots;

    /// <summary>Whether a new event will probably have to wait for a slot.</summary>
    public bool IsBusy => _started >= slots.Limit;

    public bool IsIdle => _started == 0 && _waiting.Count == 0;

    /// <summary>Adds a queue whose first event belongs to this lane.</summary>
    public void Add(DeliveryQueue queue) => _waiting.Enqueue(queue);

    /// <summary>Returns the queue that has waited longest, or null if no event may start.</summary>
    public DeliveryQueue? StartNext()
    {
        if (_started >= maxStarted || !_waiting.TryDequeue(out var queue))
            return null;
        _started++;
        return queue;
    }

    /// <summary>Records that an event that was started is handled or abandoned.</summary>
    public void OnFinished() => _started--;

    /// <summary>Drops the waiting events of partitions that this process no longer owns.</summary>
    public void RemoveWaiting(IReadOnlyCollection<AssignedPartition> partitions) =>
        _waiting = new(_waiting.Where(queue => !partitions.Contains(queue.Partition)));
}
