using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Sla;

/// <summary>
/// The probe results of one cluster in this process: the history, the part of it that is not stored yet, and the recent
/// results by broker. Thread-safe, but only one caller at a time may save.
/// </summary>
internal sealed class ClusterProbes(ResourceKey cluster)
{
    private readonly Lock _gate = new();
    private readonly Queue<(DateTimeOffset CompletedAt, ProbeResult Result)> _recent = new();
    private readonly Dictionary<DateTimeOffset, SlaBucket> _new = [];
    private SlaHistory _saving = SlaHistory.Empty;
    private SlaHistory? _stored;
    private string? _writeId;
    private volatile ProbeTotals _total = ProbeTotals.Empty;
    private volatile bool _isSaveRequested;
    private volatile bool _isPaused;
    private DateTimeOffset? _firstResultAt;

    public ResourceKey Cluster => cluster;

    /// <summary>The UID of the measured cluster; null until the history is loaded.</summary>
    public string? Uid { get; private set; }

    /// <summary>The sum of all results that this process has received.</summary>
    public ProbeTotals Total => _total;

    /// <summary>The last evaluation of the history, for the metrics; null before the first one.</summary>
    public SlaReport? Report { get; set; }

    /// <summary>
    /// The client impact of the cluster's last change, for the status; null if this process saw none.
    /// </summary>
    public string? LastChange { get; set; }

    /// <summary>Whether a change of the cluster is paused.</summary>
    public bool IsPaused
    {
        get => _isPaused;
        set => _isPaused = value;
    }

    /// <summary>Whether the next save must not wait for its interval.</summary>
    public bool IsSaveRequested
    {
        get => _isSaveRequested;
        set => _isSaveRequested = value;
    }

    /// <summary>The time at which this process received its first result; null before that.</summary>
    public DateTimeOffset? FirstResultAt
    {
        get
        {
            lock (_gate)
                return _firstResultAt;
        }
    }

    public bool HasUnsaved
    {
        get
        {
            lock (_gate)
                return _new.Count > 0 || !_saving.Buckets.IsEmpty;
        }
    }

    public void Add(ProbeResult result, DateTimeOffset now)
    {
        lock (_gate)
        {
            _firstResultAt ??= now;
            _recent.Enqueue((now, result));
            AddToHistory(result.SentAt, ProbeTotals.Of(result));
        }
    }

    public void AddLoss(DateTimeOffset detectedAt, int records)
    {
        lock (_gate)
            AddToHistory(detectedAt, ProbeTotals.OfLoss(records));
    }

    /// <summary>Returns the stored and the unsaved results.</summary>
    public SlaHistory GetHistory()
    {
        lock (_gate)
            return (_stored ?? SlaHistory.Empty).Add(_saving).Add(SlaHistory.Of(_new.Values));
    }

    /// <summary>Returns the results that this process received after the given time, by broker.</summary>
    public Dictionary<int, ProbeTotals> GetRecent(DateTimeOffset after)
    {
        ProbeResult[] results;
        lock (_gate)
            results = [.. _recent.Where(entry => entry.CompletedAt > after).Select(entry => entry.Result)];
        return results
            .GroupBy(result => result.Broker, ProbeTotals.Of)
            .ToDictionary(broker => broker.Key, ProbeTotals.Sum);
    }

    public void DropRecentBefore(DateTimeOffset time)
    {
        lock (_gate)
        {
            while (_recent.TryPeek(out var oldest) && oldest.CompletedAt < time)
                _recent.Dequeue();
        }
    }

    /// <summary>Sets the stored history, unless a concurrent load or save has set it.</summary>
    public void Load(string uid, SlaHistory stored)
    {
        lock (_gate)
        {
            _stored ??= stored;
            Uid ??= uid;
        }
    }

    /// <summary>
    /// Returns the history to write. The unsaved results are added to what is stored now, because another worker may
    /// have written in the meantime.
    /// </summary>
    /// <param name="storedWriteId">
    /// The ID of the write that stored the history. It reveals that the last write succeeded without a response, so
    /// that its results are not added twice.
    /// </param>
    /// <param name="writeId">The ID of the new write.</param>
    public SlaHistory BeginSave(SlaHistory stored, string? storedWriteId, string writeId, DateTimeOffset now)
    {
        lock (_gate)
        {
            if (storedWriteId == _writeId && _writeId is not null)
                _saving = SlaHistory.Empty;
            _saving = _saving.Add(SlaHistory.Of(_new.Values)).Compact(now);
            _new.Clear();
            _stored = stored;
            _writeId = writeId;
            return stored.Add(_saving).Compact(now);
        }
    }

    /// <summary>Records that the API server has accepted the result of <see cref="BeginSave"/>.</summary>
    public void CompleteSave(SlaHistory written)
    {
        lock (_gate)
        {
            _stored = written;
            _saving = SlaHistory.Empty;
        }
    }

    private void AddToHistory(DateTimeOffset time, ProbeTotals totals)
    {
        var bucket = SlaBucket.At(time, SlaHistory.FinestResolution, totals);
        if (_new.TryGetValue(bucket.Start, out var existing))
            bucket = existing with { Totals = existing.Totals.Add(totals) };
        _new[bucket.Start] = bucket;
        _total = _total.Add(totals);
    }
}
