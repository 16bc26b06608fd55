using System.Diagnostics;
using System.Globalization;
using System.Net;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A control plane with nodes on this machine, which <c>tests/cluster/nodes</c> starts. It also provides what pods
/// expect: cluster DNS, an ingress controller and writable volumes. Only one instance can run per machine. Not
/// thread-safe.
/// </summary>
internal sealed class LocalNodes : IAsyncDisposable
{
    /// <summary>The address of the first node, which is also an address of this machine.</summary>
    public const string Host = "10.245.0.1"; // Must match tests/cluster/nodes.

    // Hard-coded in Kubernetes, in pkg/volume/hostpath.
    private const string VolumesFolder = "/tmp/hostpath_pv";

    // Must match tests/cluster/nodes.
    private static readonly IPAddress DnsAndIngressAddress = IPAddress.Parse("10.245.0.53");
    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(10);

    private readonly FileStream machineLock;
    private readonly TestDependencies dependencies;
    private readonly WritableVolumes volumes = new(VolumesFolder);
    private ClusterNetwork? network;

    private LocalNodes(FileStream machineLock, TestDependencies dependencies, ControlPlane controlPlane)
    {
        this.machineLock = machineLock;
        this.dependencies = dependencies;
        ControlPlane = controlPlane;
    }

    public ControlPlane ControlPlane { get; }

    public WritableVolumes Volumes => volumes;

    /// <summary>The cluster's DNS server and ingress controller.</summary>
    public ClusterNetwork Network => network!;

    /// <summary>Returns why nodes cannot run on this machine, or null if they can.</summary>
    public static async Task<string?> GetSkipReasonAsync(
        TestDependencies dependencies,
        CancellationToken cancellationToken
    )
    {
        var missing = (await RunScriptAsync(dependencies, kubeconfig: "", cancellationToken, "missing")).Output.Trim();
        return missing.Length > 0 ? missing
            : Environment.GetEnvironmentVariable("GITOPSKAFKA_HOST_NETWORK") is null
                ? "Kubernetes nodes need a network namespace of their own; run ./test.sh e2e"
            : null;
    }

    /// <summary>Starts the nodes. Waits first if another test run has nodes on this machine.</summary>
    public static async Task<LocalNodes> StartAsync(int count, CancellationToken cancellationToken)
    {
        var acquiredLock = await AcquireLockAsync(cancellationToken);
        LocalNodes? nodes = null;
        try
        {
            nodes = new LocalNodes(
                acquiredLock,
                TestDependencies.Current,
                await ControlPlane.StartAsync(cancellationToken, hasNodes: true)
            );
            await nodes.RunScriptAsync(cancellationToken, "up", count.ToString(CultureInfo.InvariantCulture));
            nodes.network = ClusterNetwork.CreateLocal(DnsAndIngressAddress, nodes.ControlPlane.KubeconfigPath);
            return nodes;
        }
        catch
        {
            await (nodes?.DisposeAsync() ?? acquiredLock.DisposeAsync());
            throw;
        }
    }

    /// <summary>Runs <c>tests/cluster/nodes</c> with the arguments and throws if it fails.</summary>
    public Task<ToolRun> RunScriptAsync(CancellationToken cancellationToken, params IEnumerable<string> arguments) =>
        RunScriptAsync(dependencies, ControlPlane.KubeconfigPath, cancellationToken, arguments);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await RunScriptAsync(CancellationToken.None, "down");
        if (network is not null)
        {
            await network.DisposeAsync();
        }

        await ControlPlane.DisposeAsync();
        volumes.Dispose();
        await machineLock.DisposeAsync();
    }

    private static async Task<ToolRun> RunScriptAsync(
        TestDependencies dependencies,
        string kubeconfig,
        CancellationToken cancellationToken,
        params IEnumerable<string> arguments
    ) =>
        (
            await ToolRun.RunAsync(
                TestDependencies.GetScriptPath("nodes"),
                arguments,
                cancellationToken,
                new Dictionary<string, string?>(StringComparer.Ordinal)
                {
                    ["KUBECONFIG"] = kubeconfig,
                    ["KUBE_BIN"] = dependencies.KubeBin,
                    ["KUBECTL"] = dependencies.Kubectl,
                    ["KUSTOMIZE"] = dependencies.Kustomize,
                    ["HELM"] = dependencies.Helm,
                    ["NODES_OWNER"] = Environment.ProcessId.ToString(CultureInfo.InvariantCulture),
                }
            )
        ).EnsureSuccess();

    // FileShare.None uses flock(2) on Linux, so the kernel releases the lock however the process exits.
    private static async Task<FileStream> AcquireLockAsync(CancellationToken cancellationToken)
    {
        var path = Path.Combine(Path.GetTempPath(), "gitopskafka-nodes.lock");
        for (var started = Stopwatch.GetTimestamp(); ; )
        {
            try
            {
                return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException) when (Stopwatch.GetElapsedTime(started) < LockTimeout)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(500), cancellationToken);
            }
        }
    }
}
