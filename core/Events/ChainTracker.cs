namespace GitOpsKafka.Core.Events;

/// <summary>
/// Collects the links of one producer, which can arrive in any order. Each run of links that fit together becomes one
/// segment, so there is usually only one. Not thread-safe.
/// </summary>
internal sealed class ChainTracker
{
    private readonly Dictionary<long, ChainSegment> _byFirst = [];
    private readonly Dictionary<long, ChainSegment> _byLast = [];
    private readonly Dictionary<long, ChainSegment> _watched = [];
    private readonly List<long> _duplicates = [];

    /// <summary>The segments, in chain order.</summary>
    public List<ChainSegment> Segments =>
        [.. _byFirst.Values.Concat(_watched.Values).OrderBy(segment => segment.FirstSequence)];

    public void Add(ChainLink link)
    {
        var sequence = link.Position.Sequence;
        if (_byLast.TryGetValue(sequence - 1, out var segment) && link.Follows(segment.Chain))
        {
            _byLast.Remove(sequence - 1);
            segment.ExtendTo(link.Position, link.Chain);
        }
        else if (!_byFirst.TryAdd(sequence, segment = new ChainSegment(link)))
        {
            _duplicates.Add(sequence);
            return;
        }

        if (_byFirst.TryGetValue(sequence + 1, out var next) && next.Candidates[0].Follows(link.Chain))
        {
            _byFirst.Remove(sequence + 1);
            segment.ExtendTo(next.Last, next.Chain);
        }

        // A run of duplicates ends where the original run ends. The longer run continues, so that it contains the other.
        var isRepetition =
            _byLast.TryGetValue(segment.Last.Sequence, out var other)
            && other.Chain == segment.Chain
            && other.FirstSequence < segment.FirstSequence;
        if (!isRepetition)
            _byLast[segment.Last.Sequence] = segment;
    }

    /// <summary>Keeps the link in memory, together with all other events that claim the same sequence number.</summary>
    public void Watch(ChainLink link)
    {
        if (_watched.TryAdd(link.Position.Sequence, new ChainSegment(link)))
            return;
        var candidates = _watched[link.Position.Sequence].Candidates;
        link.Original = candidates.Find(seen => seen.Bytes.Span.SequenceEqual(link.Bytes.Span))?.Position;
        candidates.Add(link);
    }

    /// <summary>
    /// Returns the sequence numbers that occurred more than once without being watched. For these, the genuine event
    /// can no longer be identified. A number may be returned several times.
    /// </summary>
    public IEnumerable<long> FindDuplicates()
    {
        foreach (var sequence in _duplicates)
            yield return sequence;
        var highestSequence = 0L;
        foreach (var segment in Segments)
        {
            for (var i = 0L; i <= Math.Min(highestSequence, segment.Last.Sequence) - segment.FirstSequence; i++)
                yield return segment.FirstSequence + i;
            highestSequence = Math.Max(highestSequence, segment.Last.Sequence);
        }
    }
}
