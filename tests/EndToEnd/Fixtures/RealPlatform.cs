using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Autorest;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Runs GitOpsKafka on a real three-node cluster with the RBAC permissions of <c>manifests/install</c>, a separate
/// Kafka for the event topic, and the <c>orders</c> cluster provisioned from Git. Tests use it one at a time and must
/// leave <c>orders</c> healthy.
/// </summary>
public class RealPlatform : IAsyncLifetime
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("real-platform");
    private readonly byte[] _hookSecret = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32));
    private readonly Lock _gate = new();
    private NodeCluster? _cluster;
    private KafkaBroker? _eventBroker;
    private GitServer? _git;
    private GitRepository? _repository;
    private WorkingCopy? _workingCopy;
    private ProductInstance? _reconciler;
    private ProductInstance? _worker;
    private Kubernetes? _kubernetes;
    private Task<ProvisioningTimes>? _provisioning;
    private TestNamespaces? _namespaces;

    /// <summary>The reason why the tests cannot run on this machine, or null if they can.</summary>
    public string? SkipReason { get; private set; }

    public NodeCluster Cluster => _cluster!;

    public IKubernetes Kubernetes => _kubernetes!;

    internal TestNamespaces Namespaces => _namespaces!;

    internal NamespacePods Pods => new(Kubernetes, Cluster.Kubectl, "streaming");

    /// <summary>The broker that hosts the event topic.</summary>
    internal KafkaBroker EventBroker => _eventBroker!;

    internal GitRepository Repository => _repository!;

    internal ProductInstance Worker => _worker!;

    internal ProductInstance Reconciler => _reconciler!;

    /// <summary>The secret with which a Git server signs its webhooks.</summary>
    internal string HookSecret => Encoding.ASCII.GetString(_hookSecret);

    public async Task InitializeAsync()
    {
        SkipReason = await NodeCluster.GetSkipReasonAsync(None)
            ?? TestDependencies.Current.KafkaVersionSkipReason("4.3.1")
            ?? TestDependencies.Current.GitHttpsSkipReason
            ?? TestDependencies.Current.KcatSkipReason;
        if (SkipReason is not null)
            return;
        _cluster = await NodeCluster.StartAsync(3, None);
        _namespaces = new TestNamespaces(_cluster);
        SkipReason = await _namespaces.GetSkipReasonAsync();
        if (SkipReason is not null)
            return;
        _kubernetes = new Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(_cluster.KubeconfigPath));
        // A new machine must build the Kafka image first. Nothing needs it until there are brokers, so do both
        // concurrently.
        await Task.WhenAll(
            _cluster.LoadKafkaImageAsync(TestDependencies.Current.Kafka("4.3.1"), None),
            StartAllAsync()
        );
        await PushFirstManifestsAsync();
    }

    public async Task DisposeAsync()
    {
        if (_worker is not null && _cluster is { IsLocal: false })
            await CleanUpExternalClusterAsync();
        foreach (var part in new IAsyncDisposable?[] { _reconciler, _worker, _git, _eventBroker, _cluster })
        {
            if (part is not null)
                await part.DisposeAsync();
        }

        _kubernetes?.Dispose();
        _folder.Dispose();
    }

    /// <summary>Pushes a commit and sends a webhook to the reconciler, as a Git server does.</summary>
    public Task PushAsync(string file, string text) =>
        PushAsync(new Dictionary<string, string?> { [file] = text }, $"Write {file}");

    /// <summary>
    /// Pushes a commit that removes a test's manifests, because two CPUs cannot run the brokers of all tests. If they
    /// are the last manifests of the repository, the reconciler blocks the deletion as a likely mistake. The resources
    /// are then deleted when the next test pushes the same files.
    /// </summary>
    public Task RemoveAsync(params string[] files) =>
        PushAsync(files.ToDictionary(file => file, _ => (string?)null), $"Remove {string.Join(", ", files)}");

    /// <summary>Waits until the removal of a resource needs an approval, and approves it.</summary>
    /// <inheritdoc cref="WaitForConditionAsync"/>
    public async Task ApproveDeletionAsync(string resource, string @namespace)
    {
        await Eventually.TrueAsync(
            async () => (await FindAsync(resource, @namespace))?.At("status", "approval") is not null,
            $"the deletion of {resource} to need an approval",
            TimeSpan.FromMinutes(2)
        );
        var approval = new Approval(Approval.Deletion, DateTimeOffset.UtcNow.AddHours(1));
        await Cluster.Kubectl.GetAsync(
            CancellationToken.None,
            "annotate",
            "--overwrite",
            $"--namespace={@namespace}",
            resource,
            $"{MetadataKeys.Approve}={approval}"
        );
    }

    /// <summary>Pushes a commit of several files and sends a webhook. A null text deletes the file.</summary>
    internal async Task PushAsync(IReadOnlyDictionary<string, string?> files, string message)
    {
        await CommitAsync(files, message);
        var body = JsonSerializer.SerializeToUtf8Bytes(new { @ref = "refs/heads/main" });
        await _reconciler!.SendHookAsync(
            body,
            $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(_hookSecret, body))}"
        );
    }

    /// <summary>Returns the worker's Prometheus metrics, which include those of the clusters.</summary>
    public Task<PrometheusText> GetWorkerMetricsAsync() => _worker!.GetMetricsAsync();

    /// <summary>Runs <c>gitopskafka audit</c> against the event topic and returns its output.</summary>
    internal async Task<string> AuditAsync(params IEnumerable<string> arguments)
    {
        var commandLine = Cluster.WithClusterDns([
            "dotnet",
            Checkout.GetProgramPath("cli"),
            "audit",
            .. arguments,
            "--bootstrap-servers",
            _eventBroker!.BootstrapServers,
        ]);
        var run = await ToolRun.RunAsync(commandLine[0], commandLine.Skip(1), None);
        // These processes sign no checkpoints, so the best result of a verification is "not anchored".
        return (arguments.First() == "verify" && run.ExitCode == 3 ? run : run.EnsureSuccess()).Output;
    }

    /// <summary>
    /// Writes a file to the working copy and returns the output of <c>gitopskafka plan</c>. The next commit includes
    /// the file.
    /// </summary>
    internal async Task<JsonElement> PlanAsync(string file, string text)
    {
        await File.WriteAllTextAsync(Path.Combine(_workingCopy!.Folder, file), text);
        var commandLine = Cluster.WithClusterDns(
            "dotnet",
            Checkout.GetProgramPath("cli"),
            "plan",
            _workingCopy.Folder,
            "--with-kafka",
            "--output",
            "json",
            "--kubeconfig",
            Cluster.KubeconfigPath
        );
        var run = await ToolRun.RunAsync(commandLine[0], commandLine.Skip(1), None);
        // The command exits with 1 if the plan has changes.
        return JsonElement.Parse((run.ExitCode == 1 ? run : run.EnsureSuccess()).Output);
    }

    /// <summary>Returns the id of the last commit.</summary>
    internal Task<string> GetHeadAsync() => _workingCopy!.GitAsync(None, "rev-parse", "HEAD");

    /// <summary>Pushes a commit without sending a webhook.</summary>
    internal Task CommitAsync(IReadOnlyDictionary<string, string?> files, string message) =>
        _workingCopy!.CommitAndPushAsync(files, message, None);

    /// <summary>
    /// Replaces the local processes with the pods of <c>manifests/install</c> while <paramref name="action"/> runs. The
    /// pods track the same repository and write to the same event topic.
    /// </summary>
    internal Task RunInstalledAsync(Func<Installation, Task> action) =>
        RunWithoutProductAsync(async () =>
        {
            await using var installation = new Installation(
                Cluster,
                _repository!.PrivateUrl,
                _git!.CaFile,
                _hookSecret,
                _eventBroker!.BootstrapServers
            );
            await installation.BuildImageAsync();
            await installation.StartAsync();
            _reconciler = ProductInstance.At(await installation.GetHookUrlAsync());
            await action(installation);
        });

    /// <summary>Stops the local reconciler and worker while <paramref name="action"/> runs.</summary>
    internal async Task RunWithoutProductAsync(Func<Task> action)
    {
        await StopProductAsync();
        try
        {
            await action();
        }
        finally
        {
            await StopProductAsync();
            await StartProductAsync();
        }
    }

    /// <summary>
    /// Pushes the <c>orders</c> cluster and waits until it is ready. Only the first call does so.
    /// </summary>
    public Task<ProvisioningTimes> EnsureOrdersClusterAsync()
    {
        lock (_gate)
            return _provisioning ??= ProvisionAsync();
    }

    /// <summary>Waits until a condition of a resource has the given status for the current generation.</summary>
    /// <param name="resource">The kind and name, such as <c>kafkatopic/orders.v1</c>.</param>
    public async Task WaitForConditionAsync(
        string resource,
        string status,
        TimeSpan? timeout = null,
        string @namespace = "streaming",
        string type = "Ready"
    )
    {
        try
        {
            await Eventually.TrueAsync(
                async () => await FindAsync(resource, @namespace) is { } live && HasCondition(live, type, status),
                $"{resource} to be {type}={status}",
                timeout ?? TimeSpan.FromMinutes(4)
            );
        }
        catch (Xunit.Sdk.TrueException timedOut)
        {
            // A class fixture has no test output, so the message must contain the cause.
            var diagnostics = new ClusterDiagnostics(Kubernetes, Cluster.Kubectl);
            Assert.Fail($"{timedOut.Message}\n{await diagnostics.SummarizeAsync(resource, @namespace)}");
        }
    }

    /// <summary>
    /// Returns a live GitOpsKafka resource, or null if it does not exist. It does not use kubectl, because starting
    /// kubectl many times a second takes a CPU away from the nodes.
    /// </summary>
    /// <inheritdoc cref="WaitForConditionAsync"/>
    public async Task<JsonElement?> FindAsync(string resource, string @namespace)
    {
        var (kind, name) = (
            ResourceKinds.All.Single(known => known.Singular == resource.Split('/')[0]).Type,
            resource.Split('/')[1]
        );
        try
        {
            return (JsonElement)
                await Kubernetes.CustomObjects.GetNamespacedCustomObjectAsync(
                    kind.Group,
                    kind.Version,
                    @namespace,
                    kind.Plural,
                    name
                );
        }
        catch (HttpOperationException failure) when (failure.Response.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    /// <summary>Returns the bootstrap servers of a listener from the status of a KafkaCluster.</summary>
    internal async Task<string> GetBootstrapAsync(string resource, string @namespace, string listener) =>
        (await FindAsync(resource, @namespace))!
            .Value.GetProperty("status")
            .GetProperty("listeners")
            .EnumerateArray()
            .Single(entry => entry.GetProperty("name").ValueEquals(listener))
            .GetProperty("bootstrapServers")
            .GetString()!;

    /// <summary>Runs a scenario, and prints the state of the cluster and the worker's log if it fails.</summary>
    internal async Task RunWithDiagnosticsAsync(ITestOutputHelper output, Func<Task> scenario)
    {
        try
        {
            await scenario();
        }
        catch (Exception failure) when (failure is not SkipException)
        {
            // A failure of the cleanup would hide this one.
            output.WriteLine($"{failure}");
            output.WriteLine(await new ClusterDiagnostics(Kubernetes, Cluster.Kubectl).DescribeAsync());
            output.WriteLine(Worker.LogTail());
            throw;
        }
    }

    /// <summary>
    /// Provisions <c>orders</c> while the nodes are otherwise idle. WhenAny hides a failure here, and the tests that
    /// need the cluster report it.
    /// </summary>
    protected virtual Task PushFirstManifestsAsync() => Task.WhenAny(EnsureOrdersClusterAsync());

    private static bool HasCondition(JsonElement live, string type, string status) =>
        live.TryGetProperty("status", out var liveStatus)
        && liveStatus.TryGetProperty("conditions", out var conditions)
        && liveStatus.GetProperty("observedGeneration").GetInt64()
            == live.GetProperty("metadata").GetProperty("generation").GetInt64()
        && conditions
            .EnumerateArray()
            .Any(condition =>
                condition.GetProperty("type").ValueEquals(type) && condition.GetProperty("status").ValueEquals(status)
            );

    /// <summary>
    /// Removes what the tests created from a user-provided cluster, except the CRDs and the roles. It stops the
    /// reconciler first, because the reconciler would recreate the resources.
    /// </summary>
    private async Task CleanUpExternalClusterAsync()
    {
        await _reconciler!.DisposeAsync();
        _reconciler = null;
        await Namespaces.DeleteAsync();
    }

    private async Task<ProvisioningTimes> ProvisionAsync()
    {
        var started = Stopwatch.GetTimestamp();
        await PushAsync("orders.yaml", OrdersManifests.Cluster);
        var pods = Pods.WaitForReadyAsync(6, started);
        var ready = WaitForConditionAsync("kafkacluster/orders", "True");
        await new EarlyReadyDetector(this, "kafkacluster/orders", "streaming", previousGeneration: 0, async () =>
            (await Pods.ListReadyAsync()).Count == 6
        ).WatchAsync(Task.WhenAll(pods, ready));
        return new ProvisioningTimes(await pods, Stopwatch.GetElapsedTime(started));
    }

    /// <summary>Starts the dependencies of GitOpsKafka, and then GitOpsKafka itself.</summary>
    private async Task StartAllAsync()
    {
        await Task.WhenAll(StartEventBrokerAsync(), StartGitAsync(), PrepareClusterAsync());
        await StartProductAsync();
    }

    private async Task StartEventBrokerAsync() =>
        _eventBroker = await KafkaBroker.StartNewAsync(None, host: Cluster.Host);

    private async Task StartGitAsync()
    {
        _git = await GitServer.StartAsync(None, host: Cluster.Host);
        _repository = await _git.CreateRepositoryAsync("platform", None);
        _workingCopy = await _repository.CloneAsync(None);
        // An empty repository has no branch to track, so push the first commit before the reconciler starts.
        await CommitAsync(new Dictionary<string, string?> { ["README.md"] = "Our Kafka platform\n" }, "Begin");
    }

    private async Task PrepareClusterAsync()
    {
        (
            await Cluster.Kubectl.RunAsync(
                None,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await Cluster.Kubectl.WaitForCrdsAsync(None);
        foreach (var name in new[] { "streaming", "shops", "books" })
            await Namespaces.CreateAsync(name);
    }

    private async Task StopProductAsync()
    {
        foreach (var process in new[] { _reconciler, _worker })
        {
            if (process is not null)
                await process.DisposeAsync();
        }

        _reconciler = _worker = null;
    }

    private async Task StartProductAsync()
    {
        var accounts = new ServiceAccounts(Cluster, Kubernetes, _folder.Path);
        await accounts.CreateAsync();
        await Task.WhenAll(StartReconcilerAsync(accounts), StartWorkerAsync(accounts));
    }

    private async Task StartReconcilerAsync(ServiceAccounts accounts)
    {
        var secretFile = Path.Combine(_folder.Path, "hook-secret");
        await File.WriteAllBytesAsync(secretFile, _hookSecret);
        _reconciler = await ProductInstance.StartAsync(
            "reconciler",
            Cluster,
            _folder.Path,
            [
                "--kubeconfig",
                await accounts.WriteKubeconfigAsync("gitopskafka-reconciler"),
                "--bootstrap-servers",
                _eventBroker!.BootstrapServers,
                "--repository",
                _repository!.HttpsUrl,
                "--ca-file",
                _git!.CaFile,
                "--hook-secret-file",
                secretFile,
                "--Git:ToolPath",
                TestDependencies.Current.RenderToolPath,
                "--spool-directory",
                _folder.CreateFolder("reconciler-spool"),
                "--cache-directory",
                _folder.CreateFolder("git-cache"),
                "--Reconciler:ResyncInterval",
                "00:00:03",
                // A scenario removes its cluster with all topics and users in one commit.
                "--maximum-deletes",
                "30",
            ]
        );
    }

    private async Task StartWorkerAsync(ServiceAccounts accounts) =>
        _worker = await ProductInstance.StartAsync(
            "worker",
            Cluster,
            _folder.Path,
            [
                "--kubeconfig",
                await accounts.WriteKubeconfigAsync("gitopskafka-worker"),
                "--bootstrap-servers",
                _eventBroker!.BootstrapServers,
                "--spool-directory",
                _folder.CreateFolder("worker-spool"),
                "--Worker:Image",
                $"{ProductImage.Repository}:{ProductImage.Tag}",
                "--Certificates:Interval",
                "00:00:05",
                "--Certificates:PendingInterval",
                "00:00:02",
                "--health-interval",
                "00:00:02",
            ]
        );
}

[CollectionDefinition(Name)]
public sealed class RealPlatformCollection : ICollectionFixture<RealPlatform>
{
    public const string Name = "A real cluster";
}
