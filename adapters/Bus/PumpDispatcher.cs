using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Platform.Events;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Dispatches events to the handler, sequentially for one key and concurrently for different keys. A failed event is
/// retried indefinitely and delays only its own key. Blocked and unblocked events have a separate queue, so they
/// neither wait for a change of their resource nor delay it. Thread-safe.
/// </summary>
[SuppressMessage(
    "Design",
    "CA1001",
    Justification = "The token sources have no timers or wait handles to free, and handlers may keep the token."
)]
internal sealed class PumpDispatcher(
    PumpOptions options,
    Func<ChangeDelivery, CancellationToken, Task> handler,
    TimeProvider time,
    BusMetrics metrics,
    ILogger logger
)
{
    private readonly Lock _sync = new();
    private readonly Dictionary<int, AssignedPartition> _partitions = [];
    private readonly HandlerInvoker _invoker = new(options, handler, time, metrics, logger);

    /// <summary>The number of accepted events that are not complete, over all partitions.</summary>
    public int OpenCount
    {
        get
        {
            lock (_sync)
                return _partitions.Values.Sum(assigned => assigned.Offsets.OpenCount);
        }
    }

    public void Assign(IEnumerable<int> partitions)
    {
        lock (_sync)
        {
            foreach (var partition in partitions)
                _partitions.TryAdd(partition, new AssignedPartition(partition));
        }
    }

    public void Accept(AuditLogRecord record)
    {
        metrics.RecordConsumed();
        var delivery = CreateDelivery(record);
        lock (_sync)
        {
            if (
                !_partitions.TryGetValue(record.Partition, out var assigned)
                || assigned.Stopping.IsCancellationRequested
                || !assigned.Offsets.Accept(record.Offset)
            )
                return;
            if (delivery is null)
                assigned.Offsets.Complete(record.Offset);
            else
                Enqueue(
                    assigned,
                    delivery.Envelope.Data is PlatformEvent.ChangeRequested ? record.Key : $"{record.Key} blocks",
                    delivery
                );
        }
    }

    /// <summary>Returns the low-water marks that have changed since the last call.</summary>
    public IReadOnlyList<(int Partition, long Offset)> TakeCommittableOffsets()
    {
        lock (_sync)
            return [.. _partitions.Values.Select(assigned => assigned.TakeCommittableOffset()).OfType<(int, long)>()];
    }

    /// <summary>
    /// Stops dispatching for the partitions, waits for the running handlers, and cancels them after the grace period.
    /// Blocks the calling thread.
    /// </summary>
    /// <returns>The offsets at which the next owner continues.</returns>
    public IReadOnlyList<(int Partition, long Offset)> Revoke(IReadOnlyCollection<int> partitions)
    {
        var revoked = RemovePartitions(partitions, assigned => assigned.Stop());
        var startedAt = time.GetTimestamp();
        foreach (
            var assigned in revoked.Where(assigned =>
                !assigned.WaitUntilIdle(options.RevokeTimeout - time.GetElapsedTime(startedAt))
            )
        )
            assigned.Abort();
        // A canceled handler needs a moment to return. Its result is ignored.
        foreach (var assigned in revoked.Where(assigned => assigned.Lost.IsCancellationRequested))
            assigned.WaitUntilIdle(TimeSpan.FromSeconds(1));
        lock (_sync)
            return
            [
                .. revoked
                    .Select(assigned => (assigned.Partition, assigned.Offsets.LowWaterMark))
                    .Where(position => position.LowWaterMark is not null)
                    .Select(position => (position.Partition, position.LowWaterMark!.Value)),
            ];
    }

    /// <summary>Cancels all handlers of partitions that another process already owns, and stores no offsets.</summary>
    public void Abort(IReadOnlyCollection<int> partitions) =>
        RemovePartitions(partitions, assigned => assigned.Abort());

    private List<AssignedPartition> RemovePartitions(
        IReadOnlyCollection<int> partitions,
        Action<AssignedPartition> stopPartition
    )
    {
        var removed = new List<AssignedPartition>();
        lock (_sync)
        {
            foreach (var partition in partitions)
            {
                if (_partitions.Remove(partition, out var assigned))
                    removed.Add(assigned);
            }
        }

        // Cancel outside the lock, because cancellation runs the handlers' callbacks.
        removed.ForEach(stopPartition);
        return removed;
    }

    private ChangeDelivery? CreateDelivery(AuditLogRecord record)
    {
        switch (EventCodec.Decode(record.Bytes))
        {
            case DecodedEvent.Known { Envelope: var envelope }:
                return options.EventTypes.Contains(envelope.Data.EventType)
                    ? new ChangeDelivery(envelope, record.Partition, record.Offset)
                    : null;
            case DecodedEvent.Malformed { Reason: var reason }:
                metrics.RecordUndecodable();
                logger.EventUndecodable(record.Partition, record.Offset, reason);
                return null;
            default:
                return null;
        }
    }

    private void Enqueue(AssignedPartition assigned, string key, ChangeDelivery delivery)
    {
        if (!assigned.Queues.TryGetValue(key, out var queue))
            assigned.Queues[key] = queue = new Queue<ChangeDelivery>();
        foreach (var older in queue)
            older.Supersede(delivery.Envelope);
        queue.Enqueue(delivery);
        if (queue.Count > 1)
            return;
        assigned.OnQueueStarted();
        _ = Task.Run(() => DrainAsync(assigned, key, queue), CancellationToken.None);
    }

    /// <summary>
    /// Handles the events of one queue. It never throws, because the partition counts the running queues and waits for
    /// them on revocation.
    /// </summary>
    private async Task DrainAsync(AssignedPartition assigned, string key, Queue<ChangeDelivery> queue)
    {
        var next = queue.Peek();
        while (next is not null && await _invoker.HandleAsync(assigned, next))
            next = Complete(assigned, key, queue, next);
        lock (_sync)
            assigned.OnQueueFinished();
    }

    private ChangeDelivery? Complete(
        AssignedPartition assigned,
        string key,
        Queue<ChangeDelivery> queue,
        ChangeDelivery completed
    )
    {
        lock (_sync)
        {
            assigned.Offsets.Complete(completed.Offset);
            queue.Dequeue();
            if (queue.TryPeek(out var next))
                return next;
            assigned.Queues.Remove(key);
            return null;
        }
    }
}
