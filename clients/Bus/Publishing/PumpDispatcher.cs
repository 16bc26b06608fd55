using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Dispatches events to the handler, sequentially for one key and concurrently for different keys. A failed event is
/// retried indefinitely and delays only its own key. Blocked and unblocked events have a separate queue, so they
/// neither wait for a change of their resource nor delay it. So do confirmations. Thread-safe.
/// </summary>
/// <remarks>
/// All clusters share the partitions, so the pump must read past the events of a slow cluster to reach the others.
/// Those events wait in their <see cref="DeliveryLane"/> in encoded form.
/// </remarks>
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
    private readonly DeliveryLanes _lanes = new(options);
    private readonly EventTypeFilter _types = new(options.EventTypes);
    private readonly DeliveryPipeline _pipeline = new(options, handler, time, metrics, logger);

    /// <summary>The number of accepted events that are not complete, over all partitions.</summary>
    public int OpenCount
    {
        get
        {
            lock (_sync)
                return _partitions.Values.Sum(assigned => assigned.Offsets.OpenCount);
        }
    }

    /// <summary>The memory that the accepted events use until they are complete, over all partitions.</summary>
    public long BufferedBytes
    {
        get
        {
            lock (_sync)
                return _partitions.Values.Sum(assigned => assigned.BufferedBytes);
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
        var envelope = Decode(record);
        ChangeDelivery delivery;
        ChangeDelivery[] earlier;
        lock (_sync)
        {
            if (!_partitions.TryGetValue(record.Partition, out var assigned) || !assigned.Offsets.Accept(record.Offset))
                return;
            if (envelope is null)
            {
                assigned.Offsets.Complete(record.Offset);
                return;
            }

            delivery = new ChangeDelivery(record, envelope);
            var key = envelope.Data switch
            {
                PlatformEvent.ChangeRequested => record.Key,
                PlatformEvent.ChangeConfirmed => $"{record.Key} confirmations",
                _ => $"{record.Key} blocks",
            };
            earlier = Enqueue(assigned, key, delivery);
        }

        // Cancel outside the lock, because cancellation runs the handlers' callbacks.
        foreach (var older in earlier)
            older.Supersede(delivery);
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

    /// <inheritdoc cref="Revoke"/>
    public IReadOnlyList<(int Partition, long Offset)> RevokeAll()
    {
        int[] partitions;
        lock (_sync)
            partitions = [.. _partitions.Keys];
        return Revoke(partitions);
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

            foreach (var lane in _lanes.All)
                lane.RemoveWaiting(removed);
        }

        // Cancel outside the lock, because cancellation runs the handlers' callbacks.
        removed.ForEach(stopPartition);
        return removed;
    }

    /// <summary>Returns the event, or null if the record needs no handler.</summary>
    private EventEnvelope? Decode(AuditLogRecord record)
    {
        if (_types.CanSkip(record.Bytes.Span))
            return null;
        switch (EventCodec.Decode(record.Bytes))
        {
            case DecodedEvent.Known { Envelope: var envelope }:
                return _types.Includes(envelope.Data.EventType) ? envelope : null;
            case DecodedEvent.Malformed { Reason: var reason }:
                metrics.RecordUndecodable();
                logger.EventUndecodable(record.Partition, record.Offset, reason);
                return null;
            default:
                return null;
        }
    }

    /// <returns>The unfinished events of the same key.</returns>
    private ChangeDelivery[] Enqueue(AssignedPartition assigned, string key, ChangeDelivery delivery)
    {
        if (!assigned.Queues.TryGetValue(key, out var queue))
            assigned.Queues[key] = queue = new DeliveryQueue(assigned, key);
        var earlier = queue.Deliveries.ToArray();
        if (earlier.Length > 0)
            delivery.ReleaseEnvelope();
        queue.Deliveries.Enqueue(delivery);
        assigned.BufferedBytes += delivery.BufferedBytes;
        if (earlier.Length == 0)
            Schedule(queue);
        return earlier;
    }

    /// <summary>Adds the first event of the queue to its lane. The caller holds the lock.</summary>
    private void Schedule(DeliveryQueue queue)
    {
        var delivery = queue.Deliveries.Peek();
        var lane = _lanes.GetOrAdd(delivery.Lane);
        if (lane.IsBusy)
            delivery.ReleaseEnvelope();
        lane.Add(queue);
        StartNext(lane);
    }

    private void StartNext(DeliveryLane lane)
    {
        if (lane.StartNext() is not { } queue)
            return;
        var delivery = queue.Deliveries.Peek();
        queue.Partition.OnDeliveryStarted();
        _ = Task.Run(() => DeliverAsync(lane, queue, delivery), CancellationToken.None);
    }

    private async Task DeliverAsync(DeliveryLane lane, DeliveryQueue queue, ChangeDelivery delivery)
    {
        var isHandled = await _pipeline.HandleAsync(queue.Partition, delivery, lane.Slots);
        lock (_sync)
        {
            lane.OnFinished();
            StartNext(lane);
            _lanes.RemoveIfIdle(lane);
            if (isHandled)
                Complete(queue);
            queue.Partition.OnDeliveryFinished();
        }
    }

    private void Complete(DeliveryQueue queue)
    {
        var assigned = queue.Partition;
        var completed = queue.Deliveries.Dequeue();
        assigned.Offsets.Complete(completed.Offset);
        assigned.BufferedBytes -= completed.BufferedBytes;
        if (queue.Deliveries.Count == 0)
            assigned.Queues.Remove(queue.Key);
        else if (_partitions.GetValueOrDefault(assigned.Partition) == assigned)
            Schedule(queue);
    }
}
