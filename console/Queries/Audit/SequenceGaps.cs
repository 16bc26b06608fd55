namespace GitOpsKafka.Queries.Audit;

/// <summary>Tracks which sequence numbers of one producer are missing below the highest one. Not thread-safe.</summary>
internal sealed class SequenceGaps
{
    /// <summary>Ascending, disjoint ranges with inclusive ends.</summary>
    private readonly List<(long From, long To)> _gaps = [];

    private long _highest;

    public bool IsEmpty => _gaps.Count == 0;

    public bool IsMissing(long sequence) => IndexOf(sequence) >= 0;

    public bool Contains(long sequence) => sequence <= _highest && !IsMissing(sequence);

    public void Add(long sequence)
    {
        if (sequence > _highest)
        {
            if (sequence - 1 > _highest)
                _gaps.Add((_highest + 1, sequence - 1));
            _highest = sequence;
            return;
        }

        var index = IndexOf(sequence);
        if (index < 0)
            return;
        var (from, to) = _gaps[index];
        _gaps.RemoveAt(index);
        if (sequence < to)
            _gaps.Insert(index, (sequence + 1, to));
        if (sequence > from)
            _gaps.Insert(index, (from, sequence - 1));
    }

    private int IndexOf(long sequence)
    {
        var index = _gaps.BinarySearch((sequence, long.MaxValue));
        if (index < 0)
            index = ~index - 1;
        return index >= 0 && sequence <= _gaps[index].To ? index : -1;
    }
}
