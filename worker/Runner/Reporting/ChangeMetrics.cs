using System.Diagnostics.Metrics;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>Exports the outcomes and durations of changes. The labels never name a resource. Thread-safe.</summary>
internal sealed class ChangeMetrics
{
    private static readonly string[] Outcomes = ["applied", "unchanged", "superseded", "failed"];

    private readonly ConcurrentDictionary<(string Kind, string Outcome), long> _counts = new();
    private readonly Histogram<double> _duration;

    public ChangeMetrics(IMeterFactory meters)
    {
        var meter = meters.Create("GitOpsKafka.Changes");
        meter.CreateObservableCounter("gitopskafka.changes", MeasureCounts, "{change}", "Finished changes");
        _duration = meter.CreateHistogram(
            "gitopskafka.change.duration",
            "s",
            "Time from the start of a change in the worker until it was applied",
            advice: new InstrumentAdvice<double>
            {
                HistogramBucketBoundaries = [0.1, 0.25, 0.5, 1, 2.5, 5, 15, 30, 60, 120, 300, 900, 3600, 14_400],
            }
        );
    }

    public void Record(ResourceKey resource, Outcome outcome, TimeSpan elapsed)
    {
        _counts.AddOrUpdate((resource.Kind, outcome.Name), 1, (_, count) => count + 1);
        if (outcome is Outcome.Applied)
            _duration.Record(elapsed.TotalSeconds, new KeyValuePair<string, object?>("kind", resource.Kind));
    }

    /// <summary>Includes zeros, because Prometheus does not count the first value of a series as an increase.</summary>
    private IEnumerable<Measurement<long>> MeasureCounts() =>
        from kind in ResourceKinds.All
        from outcome in Outcomes
        select new Measurement<long>(
            _counts.GetValueOrDefault((kind.Type.Kind, outcome)),
            new KeyValuePair<string, object?>("kind", kind.Type.Kind),
            new KeyValuePair<string, object?>("outcome", outcome)
        );
}
