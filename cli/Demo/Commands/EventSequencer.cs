namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>
/// Restores the order in which events were published. Kafka orders events only within a partition, but the demo has a
/// single producer, whose sequence numbers have no gaps. Not thread-safe.
/// </summary>
internal sealed class EventSequencer
{
    private readonly Dictionary<long, EventEnvelope> _early = [];
    private long _next = 1;

    /// <summary>Returns the events whose predecessors have now all arrived, in order. Drops duplicates.</summary>
    public List<EventEnvelope> Add(EventEnvelope envelope)
    {
        if (envelope.Sequence >= _next)
            _early[envelope.Sequence] = envelope;
        var ordered = new List<EventEnvelope>();
        while (_early.Remove(_next, out var next))
        {
            ordered.Add(next);
            _next++;
        }

        return ordered;
    }
}
