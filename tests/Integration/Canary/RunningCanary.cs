using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Clusters.Canary;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration.Canary;

/// <summary>Runs the canary of one cluster against real brokers, and records its results. Thread-safe.</summary>
internal sealed class RunningCanary : IProbeSink, ICanaryClientFactory, IAsyncDisposable
{
    public static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");

    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly ConcurrentTasks _tasks = new(CancellationToken.None);
    private readonly ConcurrentQueue<(ProbeResult Result, DateTimeOffset ReportedAt)> _results = new();
    private readonly ConcurrentDictionary<string, bool> _probes = new(StringComparer.Ordinal);
    private int _lostRecords;

    /// <param name="interval">Default 200 ms.</param>
    public RunningCanary(KafkaEndpoint endpoint, CanaryTarget target, TimeSpan timeout, TimeSpan? interval = null)
    {
        Endpoint = endpoint;
        Target = target;
        var prober = new CanaryProber(
            this,
            [this],
            new CanaryMetrics(_services.GetRequiredService<IMeterFactory>()),
            new WorkerName("worker-0"),
            TimeProvider.System,
            NullLogger<CanaryProber>.Instance
        );
        var settings = new CanarySettings(interval ?? TimeSpan.FromMilliseconds(200), timeout);
        _tasks.Start(token => prober.RunAsync(Orders, settings, () => Target, token));
    }

    public KafkaEndpoint Endpoint { get; set; }

    public CanaryTarget Target { get; set; }

    public List<ProbeResult> Results => [.. _results.Select(entry => entry.Result)];

    public List<ProbeResult> Failures => Results.FindAll(result => result.Outcome != ProbeOutcome.Succeeded);

    /// <summary>The longest time from the start of a probe to its result.</summary>
    public TimeSpan LongestProbe => _results.Max(entry => entry.ReportedAt - entry.Result.SentAt);

    public int LostRecords => _lostRecords;

    /// <summary>Also creates and repairs the topic.</summary>
    public void MaintainTopic(IKafkaAdminProvider admins)
    {
        var topics = new CanaryTopicReconciler(admins, TimeProvider.System, NullLogger<CanaryTopicReconciler>.Instance);
        var state = new CanaryTopicState();
        _tasks.Start(async token =>
        {
            while (true)
                await Task.Delay(await topics.MaintainAsync(Orders, () => Target, state, token), token);
        });
    }

    /// <summary>Waits until each of the brokers has served three probes that start after this call.</summary>
    public Task WaitForSuccessesAsync(params int[] brokers)
    {
        var since = TimeProvider.System.GetUtcNow();
        return WaitUntilAsync(
            () => brokers.All(broker => Successes(broker, since).Count >= 3),
            $"successful probes of brokers {string.Join(", ", brokers)}"
        );
    }

    /// <summary>Waits for the result of each started probe, because a stuck probe has not failed yet.</summary>
    public Task WaitForProbesInProgressAsync()
    {
        var started = _probes.Count;
        var now = TimeProvider.System.GetUtcNow();
        return WaitUntilAsync(() => Results.Count(result => result.SentAt <= now) >= started, "the probes in progress");
    }

    public List<ProbeResult> Successes(int broker, DateTimeOffset since) =>
        Results.FindAll(result =>
            result.Outcome == ProbeOutcome.Succeeded && result.Broker == broker && result.SentAt >= since
        );

    public Task WaitUntilAsync(Func<bool> condition, string description) =>
        Eventually.TrueAsync(
            async () =>
            {
                await _tasks.ReapAsync();
                return condition();
            },
            description
        );

    public ICanaryClient Create(ResourceKey cluster) =>
        new CountingClient(
            new CanaryClient(_ => Task.FromResult(Endpoint), TimeSpan.FromSeconds(1), TimeProvider.System),
            _probes
        );

    public void Record(ResourceKey cluster, ProbeResult result) =>
        _results.Enqueue((result, TimeProvider.System.GetUtcNow()));

    public void RecordLoss(ResourceKey cluster, DateTimeOffset detectedAt, int records) =>
        Interlocked.Add(ref _lostRecords, records);

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await _services.DisposeAsync();
    }

    /// <summary>Collects the value of each probe that starts.</summary>
    private sealed class CountingClient(ICanaryClient inner, ConcurrentDictionary<string, bool> probes) : ICanaryClient
    {
        public Task RefreshEndpointAsync(CancellationToken cancellationToken) =>
            inner.RefreshEndpointAsync(cancellationToken);

        public Task<CanaryMetadata> DescribeAsync(BrokerView? broker, CancellationToken cancellationToken) =>
            inner.DescribeAsync(broker, cancellationToken);

        public Task<long> ProduceAsync(CanaryPartition partition, string value, CancellationToken cancellationToken)
        {
            probes[value] = true;
            return inner.ProduceAsync(partition, value, cancellationToken);
        }

        public Task<CanaryFetch> FetchAsync(
            CanaryPartition partition,
            long offset,
            CancellationToken cancellationToken
        ) => inner.FetchAsync(partition, offset, cancellationToken);

        public void Dispose() => inner.Dispose();
    }
}
