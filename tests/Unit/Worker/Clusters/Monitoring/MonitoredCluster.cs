using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Monitoring;

/// <summary>A simulated cluster with objectives. The test decides which probes fail or are slow.</summary>
internal sealed class MonitoredCluster
{
    public const int Brokers = 4;

    private const string DefaultObjectives = """{"availability": 99, "latencyP99": "250ms", "pauseWindow": "30s"}""";

    private readonly List<MonitoringWorker> _workers = [];

    private MonitoredCluster() => Bus = new SimulatedBus(Platform.Clock, new Random(1));

    public SimulatedPlatform Platform { get; } = new();

    public SimulatedBus Bus { get; }

    /// <summary>The worker that was started last.</summary>
    public MonitoringWorker Worker => _workers[^1];

    public bool IsCanaryRunning { get; set; } = true;

    /// <summary>The brokers whose probes fail.</summary>
    public HashSet<int> Failing { get; } = [];

    public TimeSpan Latency { get; set; } = TimeSpan.FromMilliseconds(8);

    /// <summary>The steps in the audit log, without the reasons of restarts and the figures of pauses.</summary>
    public IEnumerable<string> Steps =>
        Events<PlatformEvent.ChangeProgressed>()
            .Where(progress => progress.Copying is null)
            .Select(progress => progress.Step.Split(':')[0].Split(" because of ")[0]);

    /// <summary>Runs the test on a cluster that has been healthy for a minute.</summary>
    public static void Run(Func<MonitoredCluster, Task> test)
    {
        var cluster = new MonitoredCluster();
        cluster.Platform.Run(async () =>
        {
            await ShortLivedWorker.ApplyAsync(cluster.Platform, Spec());
            await cluster.Platform.Orders.CreateTopicAsync(
                "orders.v1",
                8,
                3,
                new Dictionary<string, string>(),
                default
            );
            cluster.StartWorker();
            await cluster.Platform.WaitAsync(60);
            await test(cluster);
            foreach (var worker in cluster._workers)
                await worker.DisposeAsync();
        });
    }

    /// <param name="heap">The heap of the brokers. Another value restarts them.</param>
    public static DesiredResource Spec(string heap = "1Gi", string objectives = DefaultObjectives) =>
        WithMonitoring($$"""{"canary": {"enabled": true}, "objectives": {{objectives}} }""", heap);

    public static DesiredResource WithMonitoring(string monitoring, string heap = "1Gi") =>
        World.ClusterOf(
            $$"""
            "version": "4.2.1", "controllers": {"replicas": 1}, "rolling": {"deadlinePerNode": "1m"},
            "brokers": {"replicas": {{Brokers}}, "jvm": {"heap": "{{heap}}"} },
            "monitoring": {{monitoring}}
            """
        );

    public MonitoringWorker StartWorker()
    {
        _workers.Add(new MonitoringWorker(this, $"worker-{_workers.Count}"));
        return Worker;
    }

    public void FailAllProbes() => Failing.UnionWith(Enumerable.Range(0, Brokers));

    public IEnumerable<T> Events<T>() => Bus.Records.Select(record => record.Event).OfType<T>();

    /// <summary>Waits until the audit log has the step, for at most ten simulated minutes.</summary>
    public async Task WaitForStepAsync(string step)
    {
        for (var seconds = 0; seconds < 600 && !Steps.Contains(step); seconds++)
            await Platform.WaitAsync(1);
        Assert.Contains(step, Steps);
    }

    public async Task<KubeObject> GetLiveAsync() => (await Platform.Api.GetAsync(Spec().Manifest.Key, default))!;

    public async Task<KafkaClusterStatus> GetStatusAsync() =>
        ResourceJson.Read<KafkaCluster>((await GetLiveAsync()).Json).Status!;

    public async Task<Condition> GetConditionAsync(string type) =>
        (await GetStatusAsync()).Conditions.Single(condition => condition.Type == type);

    public Task<KubeObject?> GetConfigMapAsync() =>
        Platform.Api.GetAsync(SlaHistoryConfigMap.KeyOf(World.OrdersCluster), default);

    public async Task<ProbeTotals> GetStoredTotalsAsync()
    {
        var history = SlaHistoryConfigMap.Read(await GetConfigMapAsync(), (await GetLiveAsync()).Uid);
        return ProbeTotals.Sum(history.Buckets.Select(bucket => bucket.Totals));
    }

    public Task AnnotateAsync(string annotation, string value) =>
        Platform.Api.AnnotateAsync(Spec().Manifest.Key, annotation, value);
}
