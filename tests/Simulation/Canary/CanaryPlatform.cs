using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Worker.Scheduling;

namespace GitOpsKafka.Tests.Simulation.Canary;

/// <summary>A simulated platform with one cluster whose canary is enabled.</summary>
internal sealed class CanaryPlatform
{
    public static readonly ResourceKey Orders = ResourceKey.Of(
        KafkaCluster.KindName,
        PlatformManifests.Namespace,
        "orders"
    );

    private const string Enabled = "  monitoring:\n    canary:\n      enabled: true\n";

    private readonly FaultFreePlatform _platform;
    private readonly ConcurrentTasks _workers = new(CancellationToken.None);
    private int _pushes;

    private CanaryPlatform()
    {
        _platform = new FaultFreePlatform(Environment, new Random(2));
        Worker = new CanaryWorker(Environment, "canary-0");
    }

    public SimulationEnvironment Environment { get; } = new(new Random(1));

    public CanaryWorker Worker { get; }

    /// <summary>The resources that each commit has in addition to the cluster.</summary>
    public PlatformManifests Others { get; set; } = PlatformManifests.Empty;

    public IKafkaAdmin Kafka => Environment.Kafka.For(Orders);

    /// <summary>Creates the cluster, waits until it is ready, and runs the scenario.</summary>
    public static void Run(ClusterManifest cluster, Func<CanaryPlatform, Task> scenario)
    {
        var platform = new CanaryPlatform();
        new SimulationLoop(platform.Environment.Clock, SimulationLimits.Strict).Run(() =>
            platform.RunAsync(cluster, scenario)
        );
        Assert.Empty(platform.Environment.Recorder.Violations);
    }

    /// <summary>Returns a cluster with a dedicated controller and the canary.</summary>
    public static ClusterManifest Cluster(int brokers, int minInSync = 1, string version = "4.2.1")
    {
        var config = ImmutableSortedDictionary
            .Create<string, string>(StringComparer.Ordinal)
            .Add("min.insync.replicas", $"{minInSync}")
            .Add("default.replication.factor", $"{minInSync + (brokers > minInSync ? 1 : 0)}");
        return new ClusterManifest(Orders.Name, Controllers: 1, brokers, version, config) { ExtraYaml = Enabled };
    }

    public CanaryWorker StartWorker(string name)
    {
        var worker = new CanaryWorker(Environment, name);
        _workers.Start(worker.RunAsync);
        return worker;
    }

    /// <summary>Commits the cluster and waits until the platform matches it.</summary>
    public async Task ApplyAsync(ClusterManifest cluster)
    {
        Push(cluster);
        _platform.TriggerReconcile();
        await _platform.WaitForConvergenceAsync();
    }

    /// <summary>Replaces the cluster in Git with another one, because an empty repository prunes nothing.</summary>
    public Task DeleteClusterAsync() => ApplyAsync(Cluster(brokers: 1) with { Name = "other", ExtraYaml = "" });

    public Task WaitAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), Environment.Clock);

    /// <summary>Returns the number of successful probes of each broker in the next ten seconds.</summary>
    public async Task<Dictionary<int, int>> CountSuccessesAsync()
    {
        var before = Worker.Results.Count;
        await WaitAsync(10);
        return Worker
            .Results.Skip(before)
            .Where(result => result.Outcome == ProbeOutcome.Succeeded)
            .CountBy(result => result.Broker)
            .ToDictionary();
    }

    public async Task<TopicView?> FindTopicAsync() =>
        (await Kafka.DescribeTopicsAsync([CanaryTopic.Name], default)).GetValueOrDefault(CanaryTopic.Name);

    public KubeObject BrokerPod(int broker) =>
        Environment
            .Kubernetes.Store.Find(new ObjectKey(ResourceType.Pods, Orders.Namespace, $"orders-brokers-{broker}"))!
            .Object;

    private void Push(ClusterManifest cluster)
    {
        _pushes++;
        Environment.Repository.Push(new Push($"push {_pushes}", Others.With(cluster).ToFiles(), _pushes));
    }

    private Task<bool> RunAsync(ClusterManifest cluster, Func<CanaryPlatform, Task> scenario)
    {
        Push(cluster);
        return _platform.RunAsync(async () =>
        {
            await using var workers = _workers;
            workers.Start(Worker.RunAsync);
            await _platform.WaitForConvergenceAsync();
            await scenario(this);
            await workers.ReapAsync();
            return true;
        });
    }
}
