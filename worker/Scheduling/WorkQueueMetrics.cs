using System.Diagnostics.Metrics;

namespace GitOpsKafka.Worker.Scheduling;

/// <summary>Exports the work queue metrics of controller-runtime. The only label names the loop. Thread-safe.</summary>
internal sealed class WorkQueueMetrics
{
    public const string Name = "GitOpsKafka.WorkQueue";

    private readonly ConcurrentDictionary<string, LoopMeter> _loops = new(StringComparer.Ordinal);
    private readonly Histogram<double> _waits;
    private readonly Histogram<double> _work;
    private readonly TimeProvider _time;

    public WorkQueueMetrics(IMeterFactory meters, TimeProvider time)
    {
        _time = time;
        var meter = meters.Create(Name);
        var buckets = new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.01, 0.1, 1, 10, 100] };
        _waits = meter.CreateHistogram(
            "gitopskafka.workqueue.queue.duration",
            "s",
            "Time for which a reconciliation was due before it started",
            advice: buckets
        );
        _work = meter.CreateHistogram(
            "gitopskafka.workqueue.work.duration",
            "s",
            "Duration of the reconciliation of one object",
            advice: buckets
        );
        meter.CreateObservableGauge(
            "gitopskafka.workqueue.depth",
            () => Measure(loop => loop.Depth),
            "{object}",
            "Objects that are due and wait because the loop limits its concurrency"
        );
        meter.CreateObservableCounter(
            "gitopskafka.workqueue.retries",
            () => Measure(loop => loop.Retries),
            "{retry}",
            "Reconciliations that failed or were incomplete, and that the queue repeats with backoff"
        );
        meter.CreateObservableGauge(
            "gitopskafka.workqueue.longest.running",
            () => Measure(loop => loop.LongestRunning.TotalSeconds),
            "s",
            "Age of the oldest reconciliation in progress; 0 if there is none"
        );
    }

    public LoopMeter For(string loop) => _loops.GetOrAdd(loop, name => new LoopMeter(name, _waits, _work, _time));

    private IEnumerable<Measurement<double>> Measure(Func<LoopMeter, double> select) =>
        _loops.Values.Select(loop => new Measurement<double>(select(loop), loop.Label));
}
