using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A real Kubernetes cluster whose nodes run pods. It is either a <see cref="ControlPlane"/> with nodes on this
/// machine, each in its own zone, or the existing cluster that <see cref="KubeconfigVariable"/> selects. Not
/// thread-safe.
/// </summary>
public sealed class NodeCluster : IAsyncDisposable
{
    /// <summary>
    /// The environment variable with the kubeconfig path of an existing cluster to test against. That cluster needs a
    /// default StorageClass, and must have the images or be able to pull them.
    /// </summary>
    public const string KubeconfigVariable = "GITOPSKAFKA_E2E_KUBECONFIG";

    private readonly Kubectl kubectl;
    private readonly ClusterNetwork network;
    private readonly TempFolder? folder;
    private readonly LocalNodes? localNodes;

    private NodeCluster(Kubectl kubectl, ClusterNetwork network, TempFolder? folder, LocalNodes? localNodes)
    {
        this.kubectl = kubectl;
        this.network = network;
        this.folder = folder;
        this.localNodes = localNodes;
    }

    /// <summary>The path of a kubeconfig with cluster-admin permissions.</summary>
    public string KubeconfigPath => kubectl.KubeconfigPath;

    /// <summary>The real kubectl, configured with that kubeconfig.</summary>
    public Kubectl Kubectl => kubectl;

    /// <summary>
    /// The address at which pods reach this machine if the nodes are local, and the loopback address otherwise.
    /// </summary>
    public string Host => IsLocal ? LocalNodes.Host : LoopbackPort.Host;

    /// <summary>The API requests of the product's service accounts. Available only with local nodes.</summary>
    public ApiServerAuditLog AuditLog => RequiredLocalNodes.ControlPlane.AuditLog!;

    /// <summary>The API server, etcd and the controllers. Available only with local nodes.</summary>
    public ControlPlane ControlPlane => RequiredLocalNodes.ControlPlane;

    /// <summary>
    /// Whether the harness runs the nodes on this machine. Only local nodes can be powered off and can load images.
    /// </summary>
    public bool IsLocal => localNodes is not null;

    /// <summary>
    /// Returns why no cluster can run here, as a reason to skip a test, or null if one can.
    /// </summary>
    public static async Task<string?> GetSkipReasonAsync(CancellationToken cancellationToken)
    {
        var dependencies = TestDependencies.Current;
        if (ExistingKubeconfig is not null)
        {
            return dependencies.Kubectl is null ? "kubectl is not available; set KUBECTL to enable this test"
                : Environment.IsPrivilegedProcess ? null
                : "resolving the Service names of an existing cluster requires root";
        }

        if ((dependencies.ControllersSkipReason ?? dependencies.KafkaSkipReason) is { } reason)
        {
            return reason;
        }

        return await LocalNodes.GetSkipReasonAsync(dependencies, cancellationToken);
    }

    /// <summary>
    /// Starts a cluster with <paramref name="count"/> nodes, which takes about 20 s on two cores. An existing cluster
    /// is used as it is.
    /// </summary>
    /// <exception cref="ChildProcessException">A component failed. The message includes the end of its log.</exception>
    public static async Task<NodeCluster> StartAsync(int count, CancellationToken cancellationToken)
    {
        var dependencies = TestDependencies.Current;
        if (ExistingKubeconfig is { } kubeconfig)
        {
            var cache = new TempFolder("kubectl");
            return new NodeCluster(
                new Kubectl(TestDependencies.Require(dependencies.Kubectl, "kubectl"), kubeconfig, cache.File("cache")),
                ClusterNetwork.CreatePortForwarded(kubeconfig),
                cache,
                localNodes: null
            );
        }

        var nodes = await LocalNodes.StartAsync(count, cancellationToken);
        return new NodeCluster(nodes.ControlPlane.Kubectl, nodes.Network, folder: null, nodes);
    }

    /// <summary>
    /// Builds the image <c>apache/kafka:VERSION</c> once and loads it on every node. An existing cluster pulls the
    /// image on demand instead.
    /// </summary>
    public Task LoadKafkaImageAsync(KafkaDistribution kafka, CancellationToken cancellationToken) =>
        localNodes is null
            ? Task.CompletedTask
            : localNodes.RunScriptAsync(cancellationToken, "kafka", kafka.Version.ToString(), kafka.Home);

    /// <summary>
    /// Builds the image <c>gitopskafka:VERSION</c> from the output of <c>dotnet publish</c> and loads it on every node
    /// that does not have it yet.
    /// </summary>
    public Task LoadProductImageAsync(string version, string publishedFolder, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "product", version, publishedFolder);

    /// <summary>
    /// Builds an image with the files of a folder in <c>/plugins</c>. A Kafka image must have been loaded.
    /// </summary>
    public Task LoadPluginImageAsync(string image, string folder, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "plugin", image, folder);

    /// <summary>Makes the cluster's DNS and its proxy on port 443 route a TLS host name to a Service.</summary>
    public void RouteHost(string host, string @namespace, string service, int port) =>
        network.Ingresses!.Add(host, @namespace, service, port);

    /// <summary>
    /// Builds the whole Dockerfile without network access and runs the image, which takes about 3 minutes on two cores.
    /// </summary>
    /// <returns>The version that the CLI in the image prints.</returns>
    public async Task<string> BuildDockerfileAsync(CancellationToken cancellationToken) =>
        (await RequiredLocalNodes.RunScriptAsync(cancellationToken, "dockerfile")).Output.Trim();

    /// <summary>Makes each volume that is created from now on one of the <see cref="SmallVolumes"/>.</summary>
    public void UseSmallVolumes() => RequiredLocalNodes.Volumes.AreSmall = true;

    /// <summary>Returns this machine's process id of a pod's first container, or null if none is running.</summary>
    public async Task<int?> FindProcessAsync(string pod, CancellationToken cancellationToken)
    {
        var run = await RequiredLocalNodes.RunScriptAsync(cancellationToken, "pids", pod);
        var first = run.Output.Split('\n')[0];
        return first.Length == 0 ? null : int.Parse(first, CultureInfo.InvariantCulture);
    }

    /// <summary>Sends SIGKILL to the processes of a pod.</summary>
    public Task KillPodAsync(string pod, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "kill", pod);

    /// <summary>Sends SIGSTOP to the processes of a pod. Its ports stay open, but nothing responds.</summary>
    public Task FreezePodAsync(string pod, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "kill", pod, "SIGSTOP");

    /// <summary>Sends SIGCONT to the processes of a pod.</summary>
    public Task ThawPodAsync(string pod, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "kill", pod, "SIGCONT");

    /// <summary>Powers a node off, which immediately kills everything on it. Nodes are numbered from 1.</summary>
    public Task PowerOffNodeAsync(int node, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "lose", node.ToString(CultureInfo.InvariantCulture));

    /// <summary>Powers a node on again, unless it is on, and waits until it is Ready.</summary>
    public Task PowerOnNodeAsync(int node, CancellationToken cancellationToken) =>
        RequiredLocalNodes.RunScriptAsync(cancellationToken, "return", node.ToString(CultureInfo.InvariantCulture));

    /// <summary>Restarts the API server, as a Kubernetes upgrade does, and waits until it is ready.</summary>
    public async Task RestartApiServerAsync(CancellationToken cancellationToken)
    {
        await RequiredLocalNodes.ControlPlane.StopApiServerAsync(cancellationToken);
        await RequiredLocalNodes.ControlPlane.StartApiServerAsync(cancellationToken);
    }

    /// <summary>Restores etcd, and then restarts the components that cache its objects, including the kubelets.</summary>
    /// <inheritdoc cref="ControlPlane.RestoreEtcdAsync"/>
    public async Task RestoreEtcdAsync(EtcdSnapshot snapshot, bool bumpsRevision, CancellationToken cancellationToken)
    {
        await ControlPlane.RestoreEtcdAsync(snapshot, bumpsRevision, cancellationToken);
        await RequiredLocalNodes.RunScriptAsync(cancellationToken, "restart");
    }

    /// <summary>Wraps a command line so that it resolves Service names as a pod does.</summary>
    public IReadOnlyList<string> WithClusterDns(params IReadOnlyList<string> commandLine) =>
        network.WithClusterDns(commandLine);

    /// <summary>
    /// Wraps a command line so that it runs in the network namespace of a pod, with this machine's file system.
    /// </summary>
    public IReadOnlyList<string> InPodNetwork(string pod, params IReadOnlyList<string> commandLine) =>
        IsLocal
            ? WithClusterDns([TestDependencies.GetScriptPath("nodes"), "in", pod, .. commandLine])
            : throw new InvalidOperationException(
                $"This operation requires local nodes, but {KubeconfigVariable} is set."
            );

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (localNodes is not null)
        {
            await localNodes.DisposeAsync();
        }
        else
        {
            await network.DisposeAsync();
        }

        folder?.Dispose();
    }

    private static string? ExistingKubeconfig =>
        Environment.GetEnvironmentVariable(KubeconfigVariable) is { Length: > 0 } path ? path : null;

    private LocalNodes RequiredLocalNodes =>
        localNodes
        ?? throw new InvalidOperationException(
            $"This operation requires local nodes, but {KubeconfigVariable} is set."
        );
}
