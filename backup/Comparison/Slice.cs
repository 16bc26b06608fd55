namespace GitOpsKafka.Backup.Comparison;

/// <summary>
/// Compares the stored records of one offset range with the records that Kafka returns for it. Add the stored records
/// first. It uses no I/O. Not thread-safe.
/// </summary>
internal sealed class Slice(TopicState topic, HistoryKey history, long from, long end, RangeFindings findings)
{
    private readonly Queue<(long Offset, long Hash)> _stored = new();

    /// <summary>Consecutive records with one problem. Transaction markers between them do not end the run.</summary>
    private (RangeProblem Problem, long From, long To)? _run;

    private long _holeBytes;

    public string Topic => topic.Name;

    public HistoryKey History => history;

    /// <summary>The first offset that has no result yet.</summary>
    public long Position { get; private set; } = from;

    /// <summary>The offset after the range.</summary>
    public long End { get; set; } = end;

    public bool IsDone => Position >= End;

    public bool IsCompacted { get; set; } = topic.IsCompacted;

    /// <summary>After this many bytes of missing records, the slice ends without reading the rest.</summary>
    public long MaxHoleBytes { get; init; } = long.MaxValue;

    /// <summary>Why the last read stopped before the end. Null if no read has failed.</summary>
    public string? Failure { get; set; }

    public long EqualRecords { get; private set; }

    public long CompactedRecords { get; private set; }

    public void AddStored(long offset, long hash)
    {
        if (offset >= Position && offset < End)
            _stored.Enqueue((offset, hash));
    }

    /// <summary>Takes the next committed record of Kafka, which may be beyond the range.</summary>
    public void AddConsumed(long offset, long hash, int bytes)
    {
        if (offset < Position)
            return;
        ConfirmAbsentBefore(offset);
        if (IsDone)
            return;

        if (!_stored.TryPeek(out var stored) || stored.Offset != offset)
        {
            AddMissing(offset, bytes);
        }
        else if (_stored.Dequeue().Hash != hash)
        {
            Extend(RangeProblem.Differing, offset, offset + 1);
        }
        else
        {
            EqualRecords++;
            EndRun();
        }

        Advance(offset + 1);
    }

    /// <summary>Records that Kafka has no further committed record before an offset.</summary>
    public void ConfirmAbsentBefore(long offset)
    {
        while (_stored.TryPeek(out var stored) && stored.Offset < offset)
        {
            _stored.Dequeue();
            if (IsCompacted)
            {
                CompactedRecords++;
                EndRun();
            }
            else
            {
                Extend(RangeProblem.Surplus, stored.Offset, stored.Offset + 1);
            }
        }

        Advance(offset);
    }

    /// <summary>Reports all remaining offsets before the given one with one problem.</summary>
    public void SkipTo(long offset, RangeProblem problem, string? cause = null)
    {
        if (offset <= Position)
            return;
        EndRun();
        findings.Add(new RangeFinding(Topic, history, Position, Math.Min(offset, End), problem, cause));
        while (_stored.TryPeek(out var stored) && stored.Offset < offset)
            _stored.Dequeue();
        Advance(offset);
    }

    private void AddMissing(long offset, int bytes)
    {
        _holeBytes += bytes;
        Extend(RangeProblem.Missing, offset, offset + 1);
        if (_holeBytes <= MaxHoleBytes)
            return;
        var holeEnd = _stored.TryPeek(out var next) ? next.Offset : End;
        Extend(RangeProblem.Missing, offset, holeEnd);
        Advance(holeEnd);
        SkipTo(End, RangeProblem.NotCompared, "they follow a large range that is missing");
    }

    private void Advance(long offset)
    {
        Position = Math.Clamp(offset, Position, End);
        if (IsDone)
            EndRun();
    }

    private void Extend(RangeProblem problem, long first, long to)
    {
        if (_run?.Problem != problem)
            EndRun();
        _run = (problem, _run?.From ?? first, to);
    }

    private void EndRun()
    {
        if (_run is { } run)
            findings.Add(new RangeFinding(Topic, history, run.From, run.To, run.Problem));
        _run = null;
    }
}
