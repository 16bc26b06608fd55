using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Worker;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Simulation.Nodes;

/// <summary>
/// Simulates Kubernetes, its nodes and Kafka on a virtual clock. Pods take 10 s to start and 5 s to stop.
/// </summary>
internal sealed class SimulatedPlatform
{
    /// <param name="catchUpTime">The time that a restarted broker needs to catch up. The default is 3 s.</param>
    public SimulatedPlatform(TimeSpan? catchUpTime = null)
    {
        Trace = new Trace(Clock);
        Api = new SimulatedKubernetes(Clock, new Random(1));
        Nodes = new SimulatedNodes(
            Api,
            Clock,
            new Random(1),
            new NodeTiming(TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(5), TimeSpan.Zero)
        );
        Kafka = new SimulatedKafka(Api, Clock, catchUpTime ?? TimeSpan.FromSeconds(3), Trace);
    }

    public VirtualClock Clock { get; } = new();

    public Trace Trace { get; }

    public SimulatedKubernetes Api { get; }

    public SimulatedNodes Nodes { get; }

    public SimulatedKafka Kafka { get; }

    public IKafkaAdmin Orders => Kafka.For(OrdersKey);

    /// <summary>The simulated cluster, which exposes state that the admin client does not.</summary>
    public SimulatedKafkaCluster OrdersCluster => Kafka.Cluster(OrdersKey);

    private static ResourceKey OrdersKey { get; } = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    /// <summary>Runs the program on the simulation loop while the simulated nodes run in the background.</summary>
    public void Run(Func<Task> program) =>
        new SimulationLoop(Clock, SimulationLimits.Strict).Run(async () =>
        {
            using var stop = new CancellationTokenSource();
            var nodes = Nodes.RunAsync(stop.Token);
            await program();
            stop.Cancel();
            await nodes;
        });

    /// <summary>Registers the services of a worker on this platform.</summary>
    /// <param name="kubernetes">Replaces the worker's Kubernetes client.</param>
    /// <param name="kafka">Replaces the worker's Kafka clients.</param>
    public IServiceCollection WorkerServices(IKubernetesApi? kubernetes = null, IKafkaAdminProvider? kafka = null) =>
        TestWorkerServices.Create(kubernetes ?? Api, kafka ?? Kafka, Clock);

    /// <summary>Creates watch caches that are not running yet.</summary>
    /// <param name="kubernetes">Replaces the client of the caches.</param>
    /// <param name="namespaces">The watched namespaces, or null for all.</param>
    public WatchCaches CreateCaches(IKubernetesApi? kubernetes = null, string? namespaces = null) =>
        new(kubernetes ?? Api, namespaces, Clock, new Random(1), NullLoggerFactory.Instance);

    /// <summary>Applies one change with a new worker whose loops do not run.</summary>
    public async Task<Outcome> ApplyChangeAsync(DesiredResource desired, IKafkaAdminProvider? kafka = null)
    {
        await using var worker = WorkerServices(kafka: kafka).BuildServiceProvider();
        return await worker.ApplyAsync(ChangeRequests.Of(desired), desired);
    }

    public Task<KubeObject> ApplyAsync(KubeObject desired) =>
        Api.ApplyAsync(desired, new ApplyOptions(MetadataKeys.FieldManager), default);

    public Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), Clock);

    public Task<bool> DeletePodAsync(string name) =>
        Api.DeleteAsync(new ObjectKey(ResourceType.Pods, "streaming", name), null, default);

    public async Task<KubeObject> GetStatefulSetAsync() =>
        (await Api.GetAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", "orders-brokers"), default))!;

    /// <summary>Describes the topic <c>orders.v1</c>.</summary>
    public async Task<TopicView> DescribeTopicAsync() =>
        (await Orders.DescribeTopicsAsync(["orders.v1"], default))["orders.v1"];

    /// <summary>Returns each broker pod as <c>ordinal:imageTag:state</c>, sorted by name.</summary>
    public async Task<string[]> DescribePodsAsync()
    {
        var pods = await Api.ListAsync(ResourceType.Pods, "streaming", "app=broker", default);
        return
        [
            .. pods.Items.Select(pod => $"{pod.Label("apps.kubernetes.io/pod-index")}:{Version(pod)}:{State(pod)}"),
        ];
    }

    private static string Version(KubeObject pod) =>
        pod.At("spec", "containers")!.Value[0].GetProperty("image").GetString()!.Split(':')[1];

    private static string State(KubeObject pod) =>
        pod.IsTerminating ? "stopping"
        : pod.At("status", "containerStatuses") is { } statuses && statuses[0].GetProperty("ready").GetBoolean()
            ? "ready"
        : "starting";
}
