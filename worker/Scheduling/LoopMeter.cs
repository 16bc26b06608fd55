using System.Diagnostics.Metrics;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Measures one loop for the <see cref="WorkQueueMetrics"/>. Thread-safe.</summary>
internal sealed class LoopMeter(string name, Histogram<double> waits, Histogram<double> work, TimeProvider time)
{
    private readonly ConcurrentDictionary<WorkItem, long> _startedAt = new();
    private long _retries;

    public KeyValuePair<string, object?> Label { get; } = new("loop", name);

    public int Depth { get; set; }

    public long Retries => Interlocked.Read(ref _retries);

    public TimeSpan LongestRunning => _startedAt.Values.Select(at => time.GetElapsedTime(at)).DefaultIfEmpty().Max();

    public void RecordWait(TimeSpan wait) => waits.Record(wait.TotalSeconds, Label);

    public void RecordStart(WorkItem item) => _startedAt[item] = time.GetTimestamp();

    public void RecordEnd(WorkItem item, LoopResult result)
    {
        if (_startedAt.TryRemove(item, out var startedAt))
            work.Record(time.GetElapsedTime(startedAt).TotalSeconds, Label);
        if (result.IsRetry)
            Interlocked.Increment(ref _retries);
    }
}
