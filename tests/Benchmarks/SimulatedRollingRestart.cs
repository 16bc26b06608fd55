using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Runner;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// A simulated cluster of 50 brokers in 3 racks that restarts for a new image. Each instance runs once.
/// </summary>
internal sealed class SimulatedRollingRestart
{
    private const int BrokerCount = 50;
    private const int RackCount = 3;

    private static readonly NodeTiming Timing = new(
        Start: TimeSpan.FromSeconds(60),
        Stop: TimeSpan.FromSeconds(20),
        Jitter: TimeSpan.FromSeconds(20)
    );

    private readonly VirtualClock _clock = new();
    private readonly SimulatedKubernetes _api;
    private readonly SimulatedKafka _kafka;
    private readonly string _maxUnavailable;
    private readonly int _topics;

    /// <param name="maxUnavailable">The value of <c>spec.rolling.maxUnavailable</c>.</param>
    /// <param name="topics">The number of topics. Each has 3 partitions with 3 replicas.</param>
    public SimulatedRollingRestart(string maxUnavailable, int topics)
    {
        (_maxUnavailable, _topics) = (maxUnavailable, topics);
        _api = new SimulatedKubernetes(_clock, new Random(1));
        _kafka = new SimulatedKafka(_api, _clock, catchUpTime: TimeSpan.FromSeconds(30));
    }

    public int UnavailableWrites => _kafka.UnavailableWrites;

    /// <summary>Creates the cluster and its topics, then changes the image.</summary>
    /// <returns>The duration of the rolling restart in simulated time.</returns>
    public TimeSpan Run() =>
        new SimulationLoop(_clock, SimulationLimits.Default with { MaxSteps = 100_000_000 }).Run(async () =>
        {
            using var stop = new CancellationTokenSource();
            var nodes = new SimulatedNodes(_api, _clock, new Random(1), Timing).RunAsync(stop.Token);
            await ApplyAsync("one", ChangeOperation.Create);
            await AnnotateRacksAsync();
            var kafka = _kafka.For(DesiredCluster("one").Key);
            for (var topic = 0; topic < _topics; topic++)
                await kafka.CreateTopicAsync($"orders-{topic:0000}", 3, 3, new Dictionary<string, string>(), default);
            await kafka.ReassignAsync(
                [
                    .. Enumerable
                        .Range(0, _topics * 3)
                        .Select(number => new PartitionPlacement(
                            new PartitionId($"orders-{number / 3:0000}", number % 3),
                            AssignAcrossRacks(number)
                        )),
                ],
                default
            );
            do await Task.Delay(TimeSpan.FromMinutes(2), _clock);
            while (!(await kafka.ListReassignmentsAsync(default)).IsEmpty);
            var started = _clock.Elapsed;
            await ApplyAsync("two", ChangeOperation.Update);
            var duration = _clock.Elapsed - started;
            // CancelAsync would leave the simulation's thread.
#pragma warning disable VSTHRD103
            stop.Cancel();
#pragma warning restore VSTHRD103
            await nodes;
            return duration;
        });

    private async Task ApplyAsync(string image, ChangeOperation operation)
    {
        await using var worker = BuildWorker();
        var desired = DesiredCluster(image);
        var request = new PlatformEvent.ChangeRequested(
            $"change-{image}",
            "plan-1",
            operation,
            desired.Key,
            CauseData.Of(new Cause.FromCommit(Workload.Commit)),
            [],
            [],
            desired.Manifest.Json
        );
        var outcome = await worker
            .GetRequiredService<ChangeRunner>()
            .ApplyAsync(request, desired, new TrackedResource(desired.Manifest.Key), default, default);
        if (outcome is not Outcome.Applied)
            throw new InvalidOperationException($"Failed to apply image {image} to the cluster: {outcome}");
    }

    /// <summary>
    /// Sets the rack annotation on each scheduled broker pod. Pods that the rolling restart recreates do not need it,
    /// because they have already restarted.
    /// </summary>
    private async Task AnnotateRacksAsync()
    {
        foreach (
            var pod in (await _api.ListAsync(ResourceType.Pods, null, $"{MetadataKeys.Role}=broker", default)).Items
        )
        {
            var ordinal = int.Parse(pod.Key.Name.AsSpan(pod.Key.Name.LastIndexOf('-') + 1));
            await _api.PatchAsync(
                pod.Key,
                new JsonObject
                {
                    ["metadata"] = new JsonObject
                    {
                        ["annotations"] = new JsonObject
                        {
                            [NodeRuntimeAnnotations.Rack] = $"rack-{ordinal % RackCount}",
                        },
                    },
                },
                MetadataKeys.WorkerManager,
                default
            );
        }
    }

    /// <summary>
    /// Places one replica in each rack, as a rack-aware Kafka does. The simulated Kafka is not rack-aware.
    /// </summary>
    private static ImmutableArray<int> AssignAcrossRacks(int first) =>
        [.. Enumerable.Range(first, BrokerCount).Select(id => id % BrokerCount).DistinctBy(id => id % RackCount)];

    private ServiceProvider BuildWorker() =>
        new ServiceCollection()
            .AddLogging()
            .AddSingleton<TimeProvider>(_clock)
            .AddSingleton<IKubernetesApi>(_api)
            .AddSingleton<IKafkaAdminProvider>(_kafka)
            .AddSingleton<IEventPublisher>(new CountingPublisher())
            .AddSingleton(new WorkerName("worker-0"))
            .AddSingleton(new WatchCaches(_api, null, _clock, new Random(1), NullLoggerFactory.Instance))
            .AddChangeHandling()
            .BuildServiceProvider();

    private DesiredResource DesiredCluster(string image) =>
        DesiredResource.FromManifest(
            KubeObject.Of(
                ResourceKinds.Clusters,
                JsonElement.Parse(
                    $$"""
                    {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "{{Workload.Namespace}}"},
                     "spec": {"version": "4.2.1", "image": "{{image}}", "controllers": {"replicas": 3, "storage": {"ephemeral": true} }, "brokers": {"replicas": {{BrokerCount}}, "storage": {"ephemeral": true} }, "rack": {}, "rolling": {"maxUnavailable": "{{_maxUnavailable}}"},
                              "internalTls": false, "authorization": {"type": "none"}, "listeners": [{"name": "plain", "port": 9092, "tls": false, "authentication": {"type": "none"} }],
                              "config": {"default.replication.factor": 3, "min.insync.replicas": 2} } }
                    """
                )
            )
        );
}
