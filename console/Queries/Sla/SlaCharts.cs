using GitOpsKafka.Core.Sla;
using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Queries.Sla;

/// <summary>Converts a period of a probe history to charts. Immutable.</summary>
internal sealed class SlaCharts
{
    private readonly Objectives _objectives;
    private readonly DateTimeOffset _from;
    private readonly DateTimeOffset _to;

    /// <summary>The probes of each interval; null if there were none.</summary>
    private readonly ProbeTotals?[] _points;

    public SlaCharts(SlaHistory history, Objectives objectives, ChartRange range, DateTimeOffset now)
    {
        _objectives = objectives;
        _to = SlaBucket.At(now, range.Step, ProbeTotals.Empty).End;
        _from = _to - range.Length;
        _points = new ProbeTotals?[(int)(range.Length / range.Step)];
        foreach (var bucket in history.Series(_from, _to, range.Step))
        {
            // A bucket that is longer than the step covers several points.
            var first = Math.Max(0, (int)((bucket.Start - _from) / range.Step));
            var end = Math.Min(_points.Length, (int)Math.Ceiling((bucket.End - _from) / range.Step));
            for (var index = first; index < end; index++)
                _points[index] = bucket.Totals;
        }
    }

    public TimeChart Availability =>
        new("Availability", ChartUnit.Percent, _from, _to, [SeriesOf("Availability", PercentOf)])
        {
            Objective = ToPercent(_objectives.Availability),
        };

    public TimeChart Latency =>
        new(
            "End-to-end latency",
            ChartUnit.Milliseconds,
            _from,
            _to,
            [
                SeriesOf("p99", totals => totals.LatencyP99?.TotalMilliseconds),
                SeriesOf("p50", totals => totals.Latency.Quantile(0.5)?.TotalMilliseconds),
            ]
        )
        {
            Objective = _objectives.LatencyP99?.TotalMilliseconds,
        };

    public static double? ToPercent(double? fraction) =>
        fraction is { } value ? SlaText.ToPercent(value, decimals: 4) : null;

    private static double? PercentOf(ProbeTotals totals) => ToPercent(totals.Availability);

    private ChartSeries SeriesOf(string name, Func<ProbeTotals, double?> value) =>
        new(name, [.. _points.Select(totals => totals is null ? null : value(totals))]);
}
