namespace GitOpsKafka.Core.Sla;

/// <summary>The sum of the probe results of some period. Immutable.</summary>
/// <param name="Failed">The number of probes that failed.</param>
/// <param name="Lost">The number of acknowledged records that Kafka lost.</param>
/// <param name="Latency">The end-to-end latencies of the probes that succeeded.</param>
public sealed record ProbeTotals(long Failed, long Lost, LatencyHistogram Latency)
{
    public static ProbeTotals Empty { get; } = new(0, 0, LatencyHistogram.Empty);

    /// <summary>The number of probes that succeeded or failed.</summary>
    public long Probes => Failed + Latency.Count;

    /// <summary>The fraction of probes that succeeded, from 0 to 1; null if there were none.</summary>
    public double? Availability => Probes == 0 ? null : (double)Latency.Count / Probes;

    /// <summary>Null if no probe succeeded.</summary>
    public TimeSpan? LatencyP99 => Latency.Quantile(0.99);

    public static ProbeTotals Of(ProbeResult result) =>
        result is { Outcome: ProbeOutcome.Succeeded, EndToEndLatency: { } latency }
            ? new ProbeTotals(0, 0, LatencyHistogram.Of(latency))
            : new ProbeTotals(1, 0, LatencyHistogram.Empty);

    public static ProbeTotals OfLoss(int records) => new(0, records, LatencyHistogram.Empty);

    public static ProbeTotals Sum(IEnumerable<ProbeTotals> totals) =>
        totals.Aggregate(Empty, (sum, next) => sum.Add(next));

    public ProbeTotals Add(ProbeTotals other) =>
        new(Failed + other.Failed, Lost + other.Lost, Latency.Add(other.Latency));

    /// <summary>
    /// Returns what was added since <paramref name="earlier"/>, which must be a part of these totals.
    /// </summary>
    public ProbeTotals Subtract(ProbeTotals earlier) =>
        ReferenceEquals(this, earlier)
            ? Empty
            : new(Failed - earlier.Failed, Lost - earlier.Lost, Latency.Subtract(earlier.Latency));
}
