using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Simulation.Kubernetes;
using GitOpsKafka.Simulation.Nodes;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// What a webhook watches, on the simulated API server in this process: clusters, topics and users of one namespace, and the nodes of one
/// cluster. It does nothing unless it is asked.
/// </summary>
internal sealed class StoredPlatform : IAsyncDisposable
{
    public const int Topics = 500;

    private const int Clusters = 20;
    private const int Users = 100;

    /// <summary>Three controllers and three brokers.</summary>
    private const int Nodes = 6;

    private static readonly ApplyOptions ByHand = new("kubectl");
    private static readonly NodeTiming AtOnce = new(Start: TimeSpan.Zero, Stop: TimeSpan.Zero, Jitter: TimeSpan.Zero);

    private readonly DemoApiServer _server;

    private StoredPlatform(DemoApiServer server, Uri address, KubeObject cluster, KubeObject fromGit, KubeObject topic) =>
        (_server, Address, Cluster, ClusterFromGit, Topic) = (server, address, cluster, fromGit, topic);

    /// <summary>Of the API server; plain HTTP.</summary>
    public Uri Address { get; }

    /// <summary>A <see cref="LargeCluster"/> that was applied by hand, the one with nodes.</summary>
    public KubeObject Cluster { get; }

    /// <summary>A <see cref="LargeCluster"/> that a worker applied.</summary>
    public KubeObject ClusterFromGit { get; }

    /// <summary>One of those topics; all are of the cluster.</summary>
    public KubeObject Topic { get; }

    public static async Task<StoredPlatform> StartAsync(CancellationToken cancellationToken)
    {
        var kubernetes = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var cluster = await kubernetes.ApplyAsync(LargeCluster.ByHand("orders"), ByHand, SimulatedUser.Person, cancellationToken);
        var fromGit = await kubernetes.ApplyAsync(LargeCluster.FromGit("payments"), new ApplyOptions(Marks.FieldManager), cancellationToken);
        await AddNodesAsync(kubernetes, cluster, cancellationToken);
        var neighbours = new List<KubeObject>();
        foreach (var manifest in Manifests())
            neighbours.Add(await kubernetes.ApplyAsync(Workload.Desired("platform.yaml", manifest).Manifest, ByHand, SimulatedUser.Person, cancellationToken));
        var server = new DemoApiServer(kubernetes);
        return new StoredPlatform(server, new Uri(await server.StartAsync(cancellationToken)), cluster, fromGit, neighbours.First(known => known.Key.Type == ResourceKinds.Topics));
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private static IEnumerable<string> Manifests() =>
    [
        .. Enumerable.Range(1, Clusters - 2).Select(number => Workload.Cluster($"team-{number:00}")),
        .. Enumerable.Range(0, Topics).Select(number => Workload.Topic($"orders-{number:0000}", 3)),
        .. Enumerable.Range(0, Users).Select(number => Workload.User($"service-{number:000}")),
    ];

    /// <summary>What a worker makes from the cluster, and Kubernetes from that.</summary>
    private static async Task AddNodesAsync(SimulatedKubernetes kubernetes, KubeObject cluster, CancellationToken cancellationToken)
    {
        foreach (var child in ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(cluster.Json), cluster.Uid))
            await kubernetes.ApplyAsync(child, new ApplyOptions(Marks.FieldManager), cancellationToken);
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = new SimulatedNodes(kubernetes, TimeProvider.System, new Random(1), AtOnce).RunAsync(over.Token);
        while ((await kubernetes.ListAsync(ResourceType.Pods, null, null, cancellationToken)).Items.Count(pod => pod.IsConditionTrue("Ready")) < Nodes)
            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellationToken);
        await over.CancelAsync();
        await running;
    }
}
