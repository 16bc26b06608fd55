using System.Diagnostics.Metrics;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Worker.Clusters.Canary;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Canary;

/// <summary>Tests one probe against scripted brokers. Broker 0 leads the partition at first.</summary>
public sealed class CanaryProbeTests : ICanaryClient, IProbeSink
{
    private static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");
    private static readonly ImmutableArray<BrokerView> Brokers = [new(0, "a", 1, null), new(1, "b", 1, null)];

    private readonly VirtualClock _clock = new();
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly List<ProbeResult> _results = [];
    private readonly Dictionary<string, double> _metrics = [];

    /// <summary>If set, broker 0 is down, and broker 1 takes over at this time.</summary>
    private TimeSpan? _failoverAt;
    private TimeSpan _fetchLatency = TimeSpan.FromMilliseconds(250);
    private ServerApiException? _produceError;
    private string _storedValue = "probe";

    [Fact]
    public void Probe_follows_a_leader_change_and_its_latency_includes_the_retries()
    {
        _failoverAt = TimeSpan.FromSeconds(2);

        var result = Assert.Single(Probe());

        Assert.Equal((1, ProbeOutcome.Succeeded), (result.Broker, result.Outcome));
        Assert.InRange(result.ProduceLatency!.Value.TotalSeconds, 2, 3);
        Assert.Equal(result.ProduceLatency + _fetchLatency, result.EndToEndLatency);
        Assert.Equal(1, _metrics["probes streaming orders 1 success"]);
        Assert.Equal(result.EndToEndLatency!.Value.TotalSeconds, _metrics["end.to.end.latency streaming orders 1"]);
        Assert.Equal(0, _metrics["probes streaming orders 0 failure"]);
        Assert.Equal(
            (0d, 1d),
            (_metrics["broker.covered streaming orders 0"], _metrics["broker.covered streaming orders 1"])
        );
    }

    [Fact]
    public void Timeout_just_after_a_failover_is_blamed_on_the_former_leader()
    {
        _failoverAt = TimeSpan.FromSeconds(3.5);
        _fetchLatency = TimeSpan.FromSeconds(2);

        var result = Assert.Single(Probe());

        Assert.Equal((0, ProbeOutcome.ConsumeFailed), (result.Broker, result.Outcome));
        Assert.Equal(1, _metrics["probes streaming orders 0 failure"]);
    }

    [Fact]
    public void Another_record_at_the_acknowledged_offset_fails_the_probe()
    {
        _storedValue = "another worker's probe";

        Assert.Equal(ProbeOutcome.ConsumeFailed, Assert.Single(Probe()).Outcome);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void Rejection_of_the_canary_itself_is_no_outage(bool isRejection, int failures)
    {
        _produceError = new ServerApiException(isRejection, "denied");

        Assert.Equal(Enumerable.Repeat(ProbeOutcome.ProduceFailed, failures), Probe().Select(result => result.Outcome));
    }

    [Theory]
    [InlineData("reported", 1)]
    [InlineData("another", 0)]
    public async Task Only_the_cluster_with_the_pinned_id_has_partitions_to_probe(string pinnedId, int partitions)
    {
        var metrics = new CanaryMetrics(_services.GetRequiredService<IMeterFactory>());
        using var reporter = new CanaryReporter(Orders, [this], metrics, _clock, NullLogger.Instance);
        await using var tasks = new ConcurrentTasks(CancellationToken.None);
        var target = new CanaryTarget(2, 1) { ExternalClusterId = pinnedId };
        var metadata = new CanaryMetadataCache(this, TimeSpan.FromSeconds(5), () => target, tasks, reporter, _clock);

        metadata.Refresh();

        Assert.Equal(partitions, metadata.Current!.Probed.Count());
    }

    public void Dispose() => _services.Dispose();

    Task ICanaryClient.RefreshEndpointAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    Task<CanaryMetadata> ICanaryClient.DescribeAsync(BrokerView? broker, CancellationToken cancellationToken)
    {
        ThrowIfDown(broker);
        var partition =
            _clock.Elapsed >= _failoverAt
                ? new CanaryPartition(Guid.Empty, 0, Brokers[1], 1, [0, 1], [1])
                : new CanaryPartition(Guid.Empty, 0, Brokers[0], 0, [0, 1], [0, 1]);
        return Task.FromResult(new CanaryMetadata(Brokers, [partition]) { ClusterId = "reported" });
    }

    Task<long> ICanaryClient.ProduceAsync(CanaryPartition partition, string value, CancellationToken cancellationToken)
    {
        ThrowIfDown(partition.Leader);
        return _produceError is null ? Task.FromResult(7L) : throw _produceError;
    }

    async Task<CanaryFetch> ICanaryClient.FetchAsync(
        CanaryPartition partition,
        long offset,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(_fetchLatency, _clock, cancellationToken);
        return new CanaryFetch(0, ImmutableDictionary<long, string>.Empty.Add(7, _storedValue));
    }

    void IProbeSink.Record(ResourceKey cluster, ProbeResult result) => _results.Add(result);

    void IProbeSink.RecordLoss(ResourceKey cluster, DateTimeOffset detectedAt, int records) =>
        Assert.Fail("A single probe has no earlier records.");

    private void ThrowIfDown(BrokerView? broker)
    {
        if (_failoverAt is not null && broker?.Id == 0)
            throw new ServerApiException(isRejection: false, "connection refused");
    }

    private List<ProbeResult> Probe()
    {
        var meters = _services.GetRequiredService<IMeterFactory>();
        using var recorder = new MetricRecorder(meters);
        using var reporter = new CanaryReporter(Orders, [this], new CanaryMetrics(meters), _clock, NullLogger.Instance);
        var results = new SimulationLoop(_clock, SimulationLimits.Strict).Run(async () =>
        {
            var timeout = TimeSpan.FromSeconds(5);
            await using var tasks = new ConcurrentTasks(CancellationToken.None);
            var metadata = new CanaryMetadataCache(this, timeout, () => null, tasks, reporter, _clock);
            metadata.Refresh();
            var context = new ProbeContext(this, metadata, reporter, timeout, _clock);
            await new CanaryProbe(
                context,
                new RecordLedger(Guid.Empty),
                metadata.Current!.Partitions[0],
                "probe"
            ).RunAsync(default);
            reporter.ReportCoverage(metadata.Current);
            return _results;
        });
        foreach (var measurement in recorder.Collect())
        {
            var series = $"{measurement.Instrument.Name["gitopskafka.canary.".Length..]} {measurement.Labels}";
            _metrics[series] = _metrics.GetValueOrDefault(series) + measurement.Value;
        }

        return results;
    }
}
