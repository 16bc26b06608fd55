using GitOpsKafka.Platform.Events;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>The rows and the payloads of one event topic. Not thread-safe.</summary>
internal sealed class AuditStore(AuditIndexLimits limits) : IDisposable
{
    private readonly PayloadStore _payloads = new(limits);
    private readonly Dictionary<string, SequenceGaps> _sequences = new(StringComparer.Ordinal);

    public AuditTable Table { get; private set; } = new();

    public LogCoverage Coverage { get; } = new();

    /// <summary>The time of the newest event that was dropped; null if none was.</summary>
    public DateTimeOffset? DroppedUntil { get; private set; }

    public bool IsFull => Table.EventsByTime.Count >= limits.MaxEvents || _payloads.Bytes >= limits.MaxScratchBytes;

    /// <param name="envelope">Null if this release does not recognize the record.</param>
    /// <returns>False if the record is a copy of an earlier one.</returns>
    public bool Add(AuditLogRecord record, EventEnvelope? envelope, EventFacts facts)
    {
        Coverage.Add(record, envelope);
        if (MayBeCopy(envelope) && Table.Contains(facts))
            return false;
        Table.Add(facts, _payloads.Append(record.Partition, record.Offset, record.Bytes.Span));
        return true;
    }

    /// <summary>Returns a table without the oldest quarter of the events. It does not modify the store.</summary>
    public AuditTable CopyNewestEvents()
    {
        var copy = new AuditTable();
        var dropped = (Table.EventsByTime.Count + 3) / 4;
        for (var number = dropped + 1; number < Table.Events.Count; number++)
            copy.Add(Table.FactsOf(number), Table.Events[number].Payload);
        return copy;
    }

    /// <param name="smaller">The result of <see cref="CopyNewestEvents"/>.</param>
    public void Replace(AuditTable smaller)
    {
        var dropped = Table.Events.Count - smaller.Events.Count;
        for (var number = 1; number <= dropped; number++)
        {
            if (DroppedUntil is null || Table.Events[number].Time > DroppedUntil)
                DroppedUntil = Table.Events[number].Time;
        }

        var firstKept = Math.Min(dropped + 1, Table.Events.Count - 1);
        _payloads.DropBefore(Table.Events[firstKept].Payload.Block);
        Table = smaller;
    }

    public Payload ReadPayload(int number) => _payloads.Read(Table.Events[number].Payload);

    /// <summary>Returns an event, or null for the number 0 and for a record that this release does not know.</summary>
    public EventEnvelope? ReadEvent(int number) =>
        number == 0 ? null : (EventCodec.Decode(ReadPayload(number).Bytes) as DecodedEvent.Known)?.Envelope;

    /// <summary>Returns whether the viewer may read each resource. Unreadable records have the resource 0.</summary>
    public bool[] VisibleResources(Viewer viewer)
    {
        var isUnrestricted = viewer.CanReadEverything;
        var mask = Table.Resources.Mask(key => isUnrestricted || viewer.CanRead(key));
        mask[0] = isUnrestricted;
        return mask;
    }

    public void Dispose() => _payloads.Dispose();

    /// <summary>Spares most events the comparison with all others that have the same time.</summary>
    private bool MayBeCopy(EventEnvelope? envelope)
    {
        if (envelope is null)
            return true;
        if (!_sequences.TryGetValue(envelope.Producer, out var sequences))
            _sequences[envelope.Producer] = sequences = new SequenceGaps();
        var isKnown = sequences.Contains(envelope.Sequence);
        sequences.Add(envelope.Sequence);
        return isKnown;
    }
}
