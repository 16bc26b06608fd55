namespace GitOpsKafka.Clients.Bus.Delivering;

/// <summary>
/// Tracks which offset of one partition may be committed while events complete out of order. This offset is the
/// low-water mark: all events below it are complete. Memory use grows with the number of incomplete events, not with
/// the distance to the newest event. Not thread-safe.
/// </summary>
internal sealed class OffsetTracker
{
    private readonly SortedSet<long> _open = [];
    private long? _lastAccepted;

    /// <summary>The number of events that were accepted and are not complete.</summary>
    public int OpenCount => _open.Count;

    /// <summary>The next offset to read after a restart; null before the first event.</summary>
    public long? LowWaterMark => _open.Count > 0 ? _open.Min : _lastAccepted + 1;

    /// <summary>Starts to track an offset. Offsets must arrive in ascending order.</summary>
    /// <returns>False if the offset was already accepted.</returns>
    public bool Accept(long offset)
    {
        if (offset <= _lastAccepted)
            return false;
        _lastAccepted = offset;
        return _open.Add(offset);
    }

    public void Complete(long offset) => _open.Remove(offset);
}
