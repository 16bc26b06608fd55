using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Queries.History.Index;

/// <summary>The records of one partition that were restored from the cache.</summary>
internal readonly record struct CachedPartition(long FirstOffset, Payload Last);

/// <summary>The rows and the payloads of one event topic. Not thread-safe.</summary>
internal sealed class AuditStore(AuditIndexLimits limits, string? topicId) : IDisposable
{
    private readonly PayloadStore _payloads = new(limits, topicId);
    private readonly Dictionary<string, SequenceGaps> _sequences = new(StringComparer.Ordinal);
    private (HashSet<int> Partitions, DateTimeOffset? DroppedUntil) _restored = ([], null);
    private volatile ImmutableHashSet<ReadGrant> _scopes = [];

    /// <summary>See <see cref="AuditIndex.Scopes"/>. Thread-safe.</summary>
    public ImmutableHashSet<ReadGrant> Scopes => _scopes;

    public AuditTable Table { get; private set; } = new();

    public LogCoverage Coverage { get; } = new();

    /// <summary>Identifies the records of a topic whose id is unknown; null if the store has an id.</summary>
    public RecordHashes? Hashes { get; } = topicId is null ? new() : null;

    /// <summary>The time of the newest event that was dropped; null if none was.</summary>
    public DateTimeOffset? DroppedUntil { get; private set; }

    public bool IsFull => Table.EventsByTime.Count >= limits.MaxEvents || _payloads.Bytes >= limits.MaxScratchBytes;

    /// <summary>Fills the empty store with the records that an earlier process left in the scratch directory.</summary>
    public List<CachedPartition> Restore()
    {
        var partitions = new Dictionary<int, (long FirstOffset, PayloadAddress Last)>();
        DroppedUntil = _payloads.Restore(
            (entry, address) =>
            {
                Track(entry);
                AddRow(entry.Facts, address);
                var firstOffset = partitions.TryGetValue(entry.Partition, out var known)
                    ? known.FirstOffset
                    : entry.Offset;
                partitions[entry.Partition] = (firstOffset, address);
            }
        );
        _restored = ([.. partitions.Keys], DroppedUntil);
        return [.. partitions.Values.Select(each => new CachedPartition(each.FirstOffset, _payloads.Read(each.Last)))];
    }

    /// <summary>Ends the search for records that were dropped before the restart, because all later ones are new.</summary>
    public void EndRestore() => _restored = ([], null);

    /// <returns>False if the record is a copy of an earlier one, or was dropped before a restart.</returns>
    public bool Add(IndexEntry entry, ReadOnlySpan<byte> bytes)
    {
        var mayBeCopy = Track(entry);
        // A partition that has only dropped records is not in the cache, so a restart reads it from its start.
        if (entry.Facts.Time <= _restored.DroppedUntil && !_restored.Partitions.Contains(entry.Partition))
            return false;
        if (mayBeCopy && Table.Contains(entry.Facts))
            return false;
        AddRow(entry.Facts, _payloads.Append(entry, bytes));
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

    private void AddRow(EventFacts facts, PayloadAddress address)
    {
        Table.Add(facts, address);
        if (facts.Resource is { } key)
            _scopes = _scopes.Add(new ReadGrant(key.Kind, key.Namespace));
    }

    /// <summary>Records the position of an entry in the topic and in its chain.</summary>
    /// <returns>Whether the entry may be a copy. This spares most events the comparison with others.</returns>
    private bool Track(IndexEntry entry)
    {
        Coverage.Add(entry.Partition, entry.Offset, entry.Facts.Time, entry.Producer, entry.Sequence);
        if (entry.Producer is null)
            return true;
        if (!_sequences.TryGetValue(entry.Producer, out var sequences))
            _sequences[entry.Producer] = sequences = new SequenceGaps();
        var isKnown = sequences.Contains(entry.Sequence);
        sequences.Add(entry.Sequence);
        return isKnown;
    }
}
