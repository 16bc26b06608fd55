using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Simulation.Kubernetes;
using GitOpsKafka.Simulation.Nodes;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// The objects that the webhook watches, on a simulated API server in this process: the clusters, topics and users of
/// one namespace, and the pods of one cluster. The server is idle between requests.
/// </summary>
internal sealed class PopulatedNamespace : IAsyncDisposable
{
    public const int TopicCount = 500;

    private const int ClusterCount = 20;
    private const int UserCount = 100;

    /// <summary>Three controllers and three brokers.</summary>
    private const int NodeCount = 6;

    private static readonly ApplyOptions KubectlOptions = new("kubectl");
    private static readonly NodeTiming InstantTiming = new(
        Start: TimeSpan.Zero,
        Stop: TimeSpan.Zero,
        Jitter: TimeSpan.Zero
    );

    private readonly DemoApiServer _server;

    private PopulatedNamespace(
        DemoApiServer server,
        Uri address,
        KubeObject cluster,
        KubeObject fromGit,
        KubeObject topic
    ) => (_server, Address, Cluster, ClusterFromGit, Topic) = (server, address, cluster, fromGit, topic);

    /// <summary>The address of the API server, which uses plain HTTP.</summary>
    public Uri Address { get; }

    /// <summary>
    /// A <see cref="LargeCluster"/> that was applied with kubectl. It is the only cluster that has pods.
    /// </summary>
    public KubeObject Cluster { get; }

    /// <summary>A <see cref="LargeCluster"/> that a worker applied from Git.</summary>
    public KubeObject ClusterFromGit { get; }

    /// <summary>One of the topics. All topics belong to <see cref="Cluster"/>.</summary>
    public KubeObject Topic { get; }

    public static async Task<PopulatedNamespace> StartAsync(CancellationToken cancellationToken)
    {
        var kubernetes = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var cluster = await kubernetes.ApplyAsync(
            LargeCluster.AppliedWithKubectl("orders"),
            KubectlOptions,
            SimulatedUser.Person,
            cancellationToken
        );
        var fromGit = await kubernetes.ApplyAsync(
            LargeCluster.FromGit("payments"),
            new ApplyOptions(MetadataKeys.FieldManager),
            cancellationToken
        );
        await CreatePodsAsync(kubernetes, cluster, cancellationToken);
        var related = new List<KubeObject>();
        foreach (var manifest in Manifests())
            related.Add(
                await kubernetes.ApplyAsync(
                    Workload.ParseResource("platform.yaml", manifest).Manifest,
                    KubectlOptions,
                    SimulatedUser.Person,
                    cancellationToken
                )
            );
        var server = new DemoApiServer(kubernetes);
        return new PopulatedNamespace(
            server,
            new Uri(await server.StartAsync(cancellationToken)),
            cluster,
            fromGit,
            related.First(resource => resource.Key.Type == ResourceKinds.Topics)
        );
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    private static IEnumerable<string> Manifests() =>
        [
            .. Enumerable.Range(1, ClusterCount - 2).Select(number => Workload.Cluster($"team-{number:00}")),
            .. Enumerable.Range(0, TopicCount).Select(number => Workload.Topic($"orders-{number:0000}", 3)),
            .. Enumerable.Range(0, UserCount).Select(number => Workload.User($"service-{number:000}")),
        ];

    /// <summary>
    /// Applies the objects that a worker renders for the cluster, and waits until their pods are ready.
    /// </summary>
    private static async Task CreatePodsAsync(
        SimulatedKubernetes kubernetes,
        KubeObject cluster,
        CancellationToken cancellationToken
    )
    {
        foreach (var child in ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(cluster.Json), cluster.Uid))
            await kubernetes.ApplyAsync(child, new ApplyOptions(MetadataKeys.FieldManager), cancellationToken);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var running = new SimulatedNodes(kubernetes, TimeProvider.System, new Random(1), InstantTiming).RunAsync(
            stop.Token
        );
        while (
            (await kubernetes.ListAsync(ResourceType.Pods, null, null, cancellationToken)).Items.Count(pod =>
                pod.IsConditionTrue("Ready")
            ) < NodeCount
        )
            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellationToken);
        await stop.CancelAsync();
        await running;
    }
}
