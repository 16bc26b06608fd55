namespace GitOpsKafka.Clients.Bus.Publishing;

/// <summary>
/// Decides which events the producer may send. The first event for an idle partition is sent alone, and later events
/// for that partition wait until the broker has acknowledged it. Partitions do not wait for each other. Thread-safe.
/// </summary>
/// <remarks>
/// Kafka enforces the order of an idempotent producer's batches only while the partition has state for that producer.
/// It has none before the first write, or after <c>producer.id.expiration.ms</c> without a write. It then accepts any
/// sequence number, so a second batch can be stored although the first one failed. One acknowledged write creates the
/// state. Source: <c>checkSequence</c> in Kafka's <c>ProducerAppendInfo</c>.
/// </remarks>
/// <param name="partitions">Partition count of the topic; 0 if it is unknown.</param>
internal sealed class SendWindow(int partitions)
{
    private const int UnknownPartition = -1;

    private readonly Lock _sync = new();
    private readonly Dictionary<int, PartitionQueue> _queues = [];

    /// <summary>Returns the partition that the producer is expected to choose, or -1 if the count is unknown.</summary>
    public int PartitionOf(PendingEvent pending) =>
        partitions == 0 ? UnknownPartition : KeyPartitioner.PartitionFor(pending.Key, partitions);

    /// <summary>Queues an event. Events must be added in the order of their sequence numbers.</summary>
    public void Add(PendingEvent pending)
    {
        var partition = PartitionOf(pending);
        lock (_sync)
        {
            if (!_queues.TryGetValue(partition, out var queue))
                _queues[partition] = queue = new PartitionQueue();
            queue.Waiting.Enqueue(pending);
        }
    }

    /// <summary>Returns the events to send now, in sequence order, and counts them as in flight.</summary>
    public List<PendingEvent> TakeReady()
    {
        var ready = new List<PendingEvent>();
        lock (_sync)
        {
            foreach (var queue in _queues.Values)
            {
                while ((queue.HasProducerState || queue.InFlight == 0) && queue.Waiting.TryDequeue(out var next))
                {
                    queue.InFlight++;
                    ready.Add(next);
                }
            }
        }

        ready.Sort(static (left, right) => left.Sequence.CompareTo(right.Sequence));
        return ready;
    }

    /// <summary>Records that the broker has stored an event.</summary>
    /// <returns>True if events are waiting that may be sent now.</returns>
    public bool Acknowledge(PendingEvent pending)
    {
        var partition = PartitionOf(pending);
        lock (_sync)
        {
            var queue = _queues[partition];
            queue.InFlight--;
            // The state of an idle partition may expire before the next event.
            queue.HasProducerState = queue.InFlight > 0 || queue.Waiting.Count > 0;
            return queue.Waiting.Count > 0;
        }
    }

    private sealed class PartitionQueue
    {
        public Queue<PendingEvent> Waiting { get; } = new();

        public int InFlight { get; set; }

        public bool HasProducerState { get; set; }
    }
}
