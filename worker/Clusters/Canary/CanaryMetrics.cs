using System.Diagnostics;
using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>Exports the results of the canary for each broker. Thread-safe.</summary>
internal sealed class CanaryMetrics
{
    public const string Name = "GitOpsKafka.Canary";

    private const string Success = "success";
    private const string Failure = "failure";

    private static readonly InstrumentAdvice<double> LatencyBuckets = new()
    {
        HistogramBucketBoundaries = [0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    };

    private readonly ConcurrentDictionary<ResourceKey, CanaryMetadata> _clusters = new();
    private readonly Counter<long> _probes;
    private readonly Counter<long> _lostRecords;
    private readonly Histogram<double> _produceLatency;
    private readonly Histogram<double> _endToEndLatency;

    public CanaryMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(Name);
        _probes = meter.CreateCounter<long>(
            "gitopskafka.canary.probes",
            "{probe}",
            "Canary probes by outcome and by the broker that served them or caused their failure"
        );
        _lostRecords = meter.CreateCounter<long>(
            "gitopskafka.canary.lost.records",
            "{record}",
            "Acknowledged canary records that Kafka lost, by the leader that does not have them"
        );
        _produceLatency = meter.CreateHistogram(
            "gitopskafka.canary.produce.latency",
            "s",
            "Time until Kafka acknowledged a canary record, including retries",
            advice: LatencyBuckets
        );
        _endToEndLatency = meter.CreateHistogram(
            "gitopskafka.canary.end.to.end.latency",
            "s",
            "Time until a canary record was acknowledged and consumed, including retries",
            advice: LatencyBuckets
        );
        meter.CreateObservableGauge(
            "gitopskafka.canary.broker.covered",
            MeasureCoverage,
            description: "1 if a live broker leads a partition that the canary probes, otherwise 0"
        );
    }

    public void Record(ResourceKey cluster, ProbeResult result)
    {
        var labels = Labels(cluster, result.Broker);
        _probes.Add(1, WithOutcome(labels, result.Outcome == ProbeOutcome.Succeeded ? Success : Failure));
        if (result.ProduceLatency is { } produce)
            _produceLatency.Record(produce.TotalSeconds, labels);
        if (result.EndToEndLatency is { } endToEnd)
            _endToEndLatency.Record(endToEnd.TotalSeconds, labels);
    }

    public void RecordLoss(ResourceKey cluster, int broker, int records) =>
        _lostRecords.Add(records, Labels(cluster, broker));

    public void SetCoverage(ResourceKey cluster, CanaryMetadata metadata)
    {
        _clusters[cluster] = metadata;
        // Prometheus detects an increase only if it has scraped an earlier value, so the counters start at 0.
        foreach (var labels in metadata.Brokers.Select(broker => Labels(cluster, broker.Id)))
        {
            _probes.Add(0, WithOutcome(labels, Success));
            _probes.Add(0, WithOutcome(labels, Failure));
            _lostRecords.Add(0, labels);
        }
    }

    public void RemoveCoverage(ResourceKey cluster) => _clusters.TryRemove(cluster, out _);

    private IEnumerable<Measurement<int>> MeasureCoverage() =>
        from cluster in _clusters
        from broker in cluster.Value.Brokers
        let isCovered = cluster.Value.Probed.Any(partition => partition.Leader?.Id == broker.Id)
        select new Measurement<int>(isCovered ? 1 : 0, Labels(cluster.Key, broker.Id));

    private static TagList Labels(ResourceKey cluster, int broker) =>
        new()
        {
            { "namespace", cluster.Namespace },
            { "cluster", cluster.Name },
            { "broker", broker.ToString(CultureInfo.InvariantCulture) },
        };

    private static TagList WithOutcome(TagList labels, string outcome)
    {
        labels.Add("outcome", outcome);
        return labels;
    }
}
