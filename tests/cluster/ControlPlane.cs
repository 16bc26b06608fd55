using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using k8s;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A real Kubernetes control plane: etcd, kube-apiserver and kube-controller-manager. Each instance reserves its own
/// loopback ports, so several can run concurrently. TLS verification, RBAC and service accounts are enabled. No pods
/// run (see <see cref="FakeKubelet"/>) unless <see cref="NodeCluster"/> adds nodes. The methods that start and stop
/// servers are not thread-safe.
/// </summary>
public sealed class ControlPlane : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(90);

    // kube-apiserver stops listening immediately, but waits up to 60 s for its watches to end.
    private static readonly TimeSpan ApiServerGracePeriod = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ControllersGracePeriod = TimeSpan.FromSeconds(5);

    private readonly TestDependencies dependencies;
    private readonly bool hasNodes;
    private readonly string? auditPolicy;
    private readonly TempFolder folder = new("control-plane");
    private readonly LoopbackPort etcdPort = LoopbackPort.Reserve();
    private readonly LoopbackPort etcdPeerPort = LoopbackPort.Reserve();
    private readonly LoopbackPort apiPort = LoopbackPort.Reserve();
    private readonly LoopbackPort controllersPort = LoopbackPort.Reserve();
    private readonly string token = RandomNumberGenerator.GetHexString(32, lowercase: true);
    private readonly List<string> volumesBeforeRestores = [];
    private ChildProcess? etcd;
    private ChildProcess? apiServer;
    private VolumeResizer? resizer;
    private ChildProcess? controllers;

    private ControlPlane(TestDependencies dependencies, bool hasNodes, string? auditPolicy)
    {
        this.dependencies = dependencies;
        this.auditPolicy = auditPolicy ?? (hasNodes ? ApiServerAuditLog.Policy : null);
        this.hasNodes = hasNodes;
        Server = new Uri($"https://{apiPort.Address}");
        KubeconfigPath = Kubeconfig.Write(folder.File("kubeconfig"), Server, Ca.CaBundle, token);
        Kubectl = new Kubectl(
            TestDependencies.Require(dependencies.Kubectl, dependencies.ControlPlaneSkipReason),
            KubeconfigPath,
            folder.File("kubectl-cache")
        );
        Http = CreateHttpClient();
    }

    /// <summary>The address of the API server, which stays the same after a restart.</summary>
    public Uri Server { get; }

    /// <summary>The path of a kubeconfig with cluster-admin permissions.</summary>
    public string KubeconfigPath { get; }

    /// <summary>The real kubectl, configured with that kubeconfig.</summary>
    public Kubectl Kubectl { get; }

    /// <summary>
    /// The CA that issued the API server's certificate. Use it to issue the certificate of a webhook on loopback.
    /// </summary>
    public CertificateAuthority Ca { get; } = new("gitopskafka test control plane");

    /// <summary>
    /// The folder with all files of this control plane, including the <c>*.log</c> files. It is deleted on dispose.
    /// </summary>
    public string Folder => folder.Path;

    /// <summary>The requests of the product's service accounts. Null unless the control plane has nodes.</summary>
    public ApiServerAuditLog? AuditLog => hasNodes ? new ApiServerAuditLog(AuditLogFile) : null;

    /// <summary>The audit log of the API server. It exists if the control plane has nodes or an audit policy.</summary>
    public string AuditLogFile => folder.File("audit.log");

    /// <summary>The client address of etcd.</summary>
    public Uri EtcdServer => new($"http://{etcdPort.Address}");

    /// <summary>An HTTP client for the API server with cluster-admin permissions. It accepts relative URLs.</summary>
    public HttpClient Http { get; }

    /// <summary>
    /// Whether StatefulSets, garbage collection and namespace deletion work; see
    /// <see cref="TestDependencies.ControllersSkipReason"/>.
    /// </summary>
    public bool HasControllers => dependencies.ControllersSkipReason is null;

    /// <summary>
    /// Starts a control plane, which takes about 5 s on two cores. With <paramref name="hasNodes"/>, it also monitors
    /// nodes and is reachable from pods.
    /// </summary>
    /// <param name="auditPolicy">A policy that selects the requests in <see cref="AuditLogFile"/>.</param>
    /// <exception cref="InvalidOperationException">
    /// A dependency is missing; see <see cref="TestDependencies.ControlPlaneSkipReason"/>.
    /// </exception>
    /// <exception cref="ChildProcessException">
    /// One of the servers failed. The message includes the end of its log.
    /// </exception>
    public static async Task<ControlPlane> StartAsync(
        CancellationToken cancellationToken,
        TestDependencies? dependencies = null,
        bool hasNodes = false,
        string? auditPolicy = null
    )
    {
        dependencies ??= TestDependencies.Current;
        if (dependencies.ControlPlaneSkipReason is { } reason)
        {
            throw new InvalidOperationException(reason);
        }

        var controlPlane = new ControlPlane(dependencies, hasNodes, auditPolicy);
        try
        {
            controlPlane.WriteCredentials();
            await controlPlane.StartEtcdAsync(cancellationToken);
            await controlPlane.StartApiServerAsync(cancellationToken);
            await controlPlane.StartControllersAsync(cancellationToken);
            await HostPathVolumes.CreateDefaultStorageClassAsync(controlPlane.Http, cancellationToken);
            controlPlane.resizer = VolumeResizer.Start(controlPlane.KubeconfigPath);
            return controlPlane;
        }
        catch
        {
            await controlPlane.DisposeAsync();
            throw;
        }
    }

    /// <summary>Creates a typed client with cluster-admin permissions. The caller must dispose it.</summary>
    public Kubernetes CreateClient() => new(KubernetesClientConfiguration.BuildConfigFromConfigFile(KubeconfigPath));

    /// <summary>
    /// Starts the API server on its reserved port and waits until it is ready. Does nothing if it is already running.
    /// </summary>
    public async Task StartApiServerAsync(CancellationToken cancellationToken)
    {
        if (apiServer is { HasExited: false })
        {
            return;
        }

        var arguments = ControlPlaneArguments.ApiServer(folder, etcdPort, apiPort, hasNodes, auditPolicy is not null);
        apiServer = ChildProcess.Start(
            "kube-apiserver",
            dependencies.KubeApiServer!,
            arguments,
            folder.File("kube-apiserver.log"),
            ToolRun.GoEnvironment
        );
        await apiServer.WaitUntilAsync(IsReadyAsync, StartTimeout, cancellationToken);
    }

    /// <summary>
    /// Stops the API server with SIGTERM, as a rolling update would. Short requests finish, and watches break after 2
    /// s.
    /// </summary>
    public Task StopApiServerAsync(CancellationToken cancellationToken) =>
        StopAsync(apiServer, ApiServerGracePeriod, cancellationToken);

    /// <summary>Sends SIGKILL to the API server.</summary>
    public Task KillApiServerAsync() => apiServer?.KillAsync() ?? Task.CompletedTask;

    /// <summary>
    /// Starts kube-controller-manager, if it is available, and waits until it has created the default service account.
    /// Does nothing if it is already running.
    /// </summary>
    public async Task StartControllersAsync(CancellationToken cancellationToken)
    {
        if (dependencies.ControllersSkipReason is not null || controllers is { HasExited: false })
        {
            return;
        }

        var arguments = ControlPlaneArguments.Controllers(folder, controllersPort, KubeconfigPath, hasNodes);
        controllers = ChildProcess.Start(
            "kube-controller-manager",
            dependencies.KubeControllerManager!,
            arguments,
            folder.File("kube-controller-manager.log")
        );
        await controllers.WaitUntilAsync(HasDefaultServiceAccountAsync, StartTimeout, cancellationToken);
    }

    /// <summary>Stops kube-controller-manager, so that no built-in controller changes the cluster.</summary>
    public Task StopControllersAsync(CancellationToken cancellationToken) =>
        StopAsync(controllers, ControllersGracePeriod, cancellationToken);

    /// <summary>
    /// Replaces the data of etcd with a snapshot. As the Kubernetes documentation requires, it stops the API server
    /// first, and restarts it and the controllers afterward. See
    /// https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster.
    /// </summary>
    /// <param name="bumpsRevision">
    /// Whether the revision continues after the last one, which makes all watches expire. Otherwise resource versions
    /// go backward.
    /// </param>
    public async Task RestoreEtcdAsync(EtcdSnapshot snapshot, bool bumpsRevision, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        // Kubernetes forgets the volumes that are newer than the snapshot, so it would never delete their folders.
        volumesBeforeRestores.AddRange(await HostPathVolumes.ListFoldersAsync(Http, cancellationToken));
        await StopControllersAsync(cancellationToken);
        await StopApiServerAsync(cancellationToken);
        var lastRevision = await EtcdRevision.ReadAsync(EtcdServer, cancellationToken);
        await StopAsync(etcd, ControllersGracePeriod, cancellationToken);
        Directory.Delete(folder.File("etcd"), recursive: true);
        await snapshot.RestoreAsync(folder.File("etcd"), etcdPeerPort, cancellationToken);
        await StartEtcdAsync(cancellationToken);
        if (bumpsRevision)
        {
            await EtcdRevision.BumpAsync(EtcdServer, lastRevision, cancellationToken);
        }

        await StartApiServerAsync(cancellationToken);
        await StartControllersAsync(cancellationToken);
    }

    /// <summary>
    /// Writes a kubeconfig for an existing service account and returns its path. The token is valid for one hour. Use
    /// it to run a process with the RBAC permissions that it ships with.
    /// </summary>
    public async Task<string> WriteKubeconfigAsync(
        string @namespace,
        string serviceAccount,
        CancellationToken cancellationToken
    )
    {
        var request = new
        {
            apiVersion = "authentication.k8s.io/v1",
            kind = "TokenRequest",
            spec = new { expirationSeconds = 3600 },
        };
        using var response = await Http.PostAsJsonAsync(
            $"api/v1/namespaces/{@namespace}/serviceaccounts/{serviceAccount}/token",
            request,
            cancellationToken
        );
        var body = await response.Content.ReadAsStringAsync(cancellationToken);
        if (!response.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"Failed to create a token for {@namespace}/{serviceAccount}: {body}");
        }

        using var tokenResponse = JsonDocument.Parse(body);
        var accountToken = tokenResponse.RootElement.GetProperty("status").GetProperty("token").GetString()!;
        return Kubeconfig.Write(
            folder.File($"kubeconfig-{@namespace}-{serviceAccount}"),
            Server,
            Ca.CaBundle,
            accountToken,
            $"{@namespace}-{serviceAccount}"
        );
    }

    /// <summary>
    /// Creates an HTTP client with the bearer token, by default that of the cluster admin. The caller must dispose it.
    /// </summary>
    public HttpClient CreateHttpClient(string? bearerToken = null)
    {
        var client = Ca.CreateHttpClient();
        client.BaseAddress = Server;
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", bearerToken ?? token);
        return client;
    }

    /// <summary>Kills all servers and deletes the folder.</summary>
    public async ValueTask DisposeAsync()
    {
        if (resizer is not null)
        {
            await resizer.DisposeAsync();
        }

        await DisposeAsync(controllers);
        if (apiServer is { HasExited: false })
        {
            await HostPathVolumes.DeleteLeftoversAsync(Http, volumesBeforeRestores);
        }

        await DisposeAsync(apiServer);
        await DisposeAsync(etcd);
        Http.Dispose();
        Ca.Dispose();
        foreach (var port in new[] { etcdPort, etcdPeerPort, apiPort, controllersPort })
        {
            port.Dispose();
        }

        folder.Dispose();
    }

    private static async Task StopAsync(
        ChildProcess? process,
        TimeSpan gracePeriod,
        CancellationToken cancellationToken
    )
    {
        if (process is not null)
        {
            _ = await process.StopAsync(gracePeriod, cancellationToken);
        }
    }

    private static ValueTask DisposeAsync(ChildProcess? process) => process?.DisposeAsync() ?? ValueTask.CompletedTask;

    private void WriteCredentials()
    {
        File.WriteAllText(folder.File("tokens.csv"), $"{token},admin,admin,\"system:masters\"\n");
        File.WriteAllText(folder.File("ca.crt"), Ca.CertificatePem);
        File.WriteAllText(folder.File("admission.yaml"), ControlPlaneArguments.AdmissionConfiguration);
        File.WriteAllText(folder.File("audit-policy.yaml"), auditPolicy);
        Ca.WriteServerCertificate(
            folder.File("apiserver.crt"),
            folder.File("apiserver.key"),
            "kubernetes",
            "kubernetes.default",
            "kubernetes.default.svc",
            "10.96.0.1"
        );
        using var key = RSA.Create(2048);
        File.WriteAllText(folder.File("service-accounts.key"), key.ExportRSAPrivateKeyPem() + "\n");
        File.WriteAllText(folder.File("service-accounts.pub"), key.ExportSubjectPublicKeyInfoPem() + "\n");
    }

    private async Task StartEtcdAsync(CancellationToken cancellationToken)
    {
        // etcd 3.4 supports the flag, but its help lists it only from 3.5, so try the flag.
        var supportsNoFsync =
            (
                await ToolRun.RunAsync(
                    dependencies.Etcd!,
                    [ControlPlaneArguments.NoFsync, "--version"],
                    cancellationToken
                )
            ).ExitCode == 0;
        var arguments = ControlPlaneArguments.Etcd(folder, etcdPort, etcdPeerPort, supportsNoFsync);
        etcd = ChildProcess.Start("etcd", dependencies.Etcd!, arguments, folder.File("etcd.log"));
        await etcd.WaitUntilAsync(etcdPort.IsListeningAsync, StartTimeout, cancellationToken);
    }

    private Task<bool> IsReadyAsync(CancellationToken cancellationToken) => RespondsAsync("readyz", cancellationToken);

    private Task<bool> HasDefaultServiceAccountAsync(CancellationToken cancellationToken) =>
        RespondsAsync("api/v1/namespaces/default/serviceaccounts/default", cancellationToken);

    private async Task<bool> RespondsAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await Http.GetAsync(path, cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
