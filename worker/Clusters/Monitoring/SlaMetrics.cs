using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Sla;

namespace GitOpsKafka.Worker.Clusters.Monitoring;

/// <summary>
/// Exports the service levels and error budgets of the clusters that this worker owns. They are computed from the
/// stored history, so they continue when another worker takes over. Unknown values are omitted. Thread-safe.
/// </summary>
internal sealed class SlaMetrics
{
    public const string Name = "GitOpsKafka.Sla";

    private readonly ProbeRecorder _recorder;

    public SlaMetrics(IMeterFactory meters, ProbeRecorder recorder)
    {
        _recorder = recorder;
        var meter = meters.Create(Name);
        meter.CreateObservableGauge(
            "gitopskafka.sla.availability.ratio",
            () => Measure((_, report) => report.Totals.Availability),
            "1",
            "Fraction of the canary probes that succeeded in the window of the objectives"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.latency.p99",
            () => Measure((_, report) => report.Totals.LatencyP99?.TotalSeconds),
            "s",
            "99th percentile of the end-to-end latency in the window of the objectives"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.objective.availability.ratio",
            () => Measure((_, report) => report.Objectives.Availability),
            "1",
            "The availability objective"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.objective.latency.p99",
            () => Measure((_, report) => report.Objectives.LatencyP99?.TotalSeconds),
            "s",
            "The latency objective"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.error.budget.remaining.ratio",
            MeasureBudgets,
            description: "Unused fraction of an error budget; negative if it is overspent"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.burn.rate",
            MeasureBurnRates,
            description: "Rate at which an error budget was used recently; at 1, it lasts as long as planned"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.recent.probes",
            () => Measure((_, report) => report.Recent.Probes),
            description: "Canary probes in the last 5 minutes; 0 if the service level is unknown"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.recent.lost.records",
            () => Measure((_, report) => report.LostInLastHour),
            description: "Acknowledged canary records that Kafka lost in the last hour"
        );
        meter.CreateObservableGauge(
            "gitopskafka.sla.change.paused",
            () => Measure((probes, _) => probes.IsPaused ? 1 : 0),
            description: "1 while a rolling restart or a rebalance is paused because an error budget burns too fast"
        );
    }

    private IEnumerable<Measurement<double>> Measure(Func<ClusterProbes, SlaReport, double?> selector)
    {
        foreach (var probes in _recorder.All)
        {
            if (probes.Report is { } report && selector(probes, report) is { } value)
                yield return ClusterSeries.Of(probes.Cluster, value);
        }
    }

    private IEnumerable<Measurement<double>> MeasureBudgets() =>
        from probes in _recorder.All
        from budget in probes.Report?.Budgets ?? []
        select ClusterSeries.Of(probes.Cluster, budget.Remaining, ("objective", SlaText.Name(budget.Indicator)));

    private IEnumerable<Measurement<double>> MeasureBurnRates() =>
        from probes in _recorder.All
        from budget in probes.Report?.Budgets ?? []
        let objective = SlaText.Name(budget.Indicator)
        from rate in budget.BurnRates
        select ClusterSeries.Of(
            probes.Cluster,
            rate.Value,
            ("objective", objective),
            ("window", SlaText.Period(rate.Key))
        );
}
