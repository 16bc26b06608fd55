namespace GitOpsKafka.Core.Events;

/// <summary>A chain head in an audit checkpoint. Immutable.</summary>
/// <param name="Time">The timestamp of the chain's newest record when the head was stored.</param>
public sealed record RecordedHead(string Producer, long Sequence, string Chain, DateTimeOffset Time)
{
    public ChainHead ToChainHead() => new(Producer, Sequence, Chain);
}

/// <summary>The heads after one read of the event topic. Immutable.</summary>
/// <param name="Heads">The heads, sorted by producer and sequence number.</param>
/// <param name="HasGap">Whether some new records wait for an event that may still be in flight.</param>
/// <param name="HasOverlap">Whether a forked chain hid a link, which a second read of the same records finds.</param>
/// <param name="OmittedHeads">The number of heads that did not fit.</param>
public sealed record ChainProgress(ImmutableArray<RecordedHead> Heads, bool HasGap, bool HasOverlap, int OmittedHeads);

/// <summary>
/// Advances recorded chain heads along new records. A head is replaced only by a head whose hashes follow from it. If a
/// chain is broken, its head stays as evidence, and the later events get a second head. Not thread-safe.
/// </summary>
public sealed class ChainFollower
{
    /// <summary>Together with the length of a name, this limit keeps the heads below the size of a ConfigMap.</summary>
    public const int MaxHeads = 4000;

    private const int MaxProducerLength = 64;

    private readonly ImmutableArray<RecordedHead> _heads;
    private readonly Dictionary<string, RecordedHead> _newest = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, ChainTracker> _chains = new(StringComparer.Ordinal);
    private readonly Dictionary<string, DateTimeOffset> _times = new(StringComparer.Ordinal);
    private readonly ImmutableArray<AuditLogFinding>.Builder _findings =
        ImmutableArray.CreateBuilder<AuditLogFinding>();

    public ChainFollower(ImmutableArray<RecordedHead> heads)
    {
        _heads = heads;
        foreach (var head in heads.OrderBy(head => head.Sequence))
            _newest[head.Producer] = head;
    }

    /// <summary>Returns whether GitOpsKafka can have generated this name for a producer.</summary>
    public static bool IsProducerName(string? name) =>
        name is { Length: > 0 and <= MaxProducerLength }
        && name.All(character => char.IsAsciiLetterOrDigit(character) || character == '-');

    /// <summary>Adds the next record. Records that are not events are left to <see cref="AuditLogVerifier"/>.</summary>
    public void Add(AuditLogRecord record)
    {
        _findings.Clear();
        if (ChainLink.Read(record, _findings) is not { } link || !IsProducerName(link.Position.Producer))
            return;
        var producer = link.Position.Producer;
        var stored = _newest.GetValueOrDefault(producer);
        if (link.Position.Sequence <= stored?.Sequence)
            return;
        if (!_chains.TryGetValue(producer, out var chain))
        {
            chain = new ChainTracker();
            _chains[producer] = chain;
            // A record with a false timestamp must not make the head expire earlier.
            _times[producer] = stored?.Time ?? record.Timestamp;
        }

        chain.Add(link);
        if (record.Timestamp > _times[producer])
            _times[producer] = record.Timestamp;
    }

    /// <summary>Returns the heads after the records that were added.</summary>
    /// <param name="seenOffsets">
    /// For each partition, the end of the previous read. A gap before a record that was already present then is
    /// permanent.
    /// </param>
    public ChainProgress Complete(IReadOnlyDictionary<int, long> seenOffsets)
    {
        var heads = _heads.ToHashSet();
        var progress = new ChainProgress([], HasGap: false, HasOverlap: false, OmittedHeads: 0);
        foreach (var (producer, chain) in _chains)
            progress = Advance(producer, chain.Segments, seenOffsets, heads, progress);
        return progress with
        {
            Heads = [.. heads.OrderBy(head => head.Producer, StringComparer.Ordinal).ThenBy(head => head.Sequence)],
        };
    }

    private ChainProgress Advance(
        string producer,
        List<ChainSegment> segments,
        IReadOnlyDictionary<int, long> seenOffsets,
        HashSet<RecordedHead> heads,
        ChainProgress progress
    )
    {
        var lastSeen = segments.FindLastIndex(segment => WasSeen(segment.Candidates[0].Position, seenOffsets));
        var current = _newest.GetValueOrDefault(producer)
            ?? new RecordedHead(producer, 0, EventChain.InitialValue, default);
        var isAfterBreak = false;
        for (var i = 0; i < segments.Count; i++)
        {
            var segment = segments[i];
            if (segment.Last.Sequence <= current.Sequence)
                continue;
            if (segment.FirstSequence <= current.Sequence)
                return progress with { HasOverlap = true };
            var follows = segment.FirstSequence == current.Sequence + 1 && segment.Candidates[0].Follows(current.Chain);
            if (!follows && i > lastSeen)
                return progress with { HasGap = true };

            // Only the first break of a read keeps its head, so that a log with many gaps cannot fill the checkpoint.
            if (follows || isAfterBreak)
                heads.Remove(current);
            isAfterBreak |= !follows;
            if (heads.Count >= MaxHeads)
                return progress with { OmittedHeads = progress.OmittedHeads + 1 };
            current = new RecordedHead(producer, segment.Last.Sequence, segment.Chain, _times[producer]);
            heads.Add(current);
        }

        return progress;
    }

    private static bool WasSeen(AuditLogPosition position, IReadOnlyDictionary<int, long> seenOffsets) =>
        position.Offset < seenOffsets.GetValueOrDefault(position.Partition);
}
