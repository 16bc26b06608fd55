using System.Globalization;
using k8s;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// The custom resource and admission server of Kubernetes 1.36, run next to an older <see cref="ControlPlane"/> (the
/// core). Its kubeconfig reaches both: this server handles CRDs, custom resources, policies and webhook configurations,
/// and the core handles everything else. Create CRDs through this server. About two seconds later, the core forwards
/// requests for their groups to it.
/// </summary>
public sealed class ModernApiServer : IAsyncDisposable
{
    private const int MaxStartAttempts = 3;

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan StopGracePeriod = TimeSpan.FromSeconds(10);

    private readonly TestDependencies _dependencies;
    private readonly string? _coreKubeconfig;
    private readonly TempFolder _folder = new("modern-api-server");
    private readonly LoopbackPort _port = LoopbackPort.Reserve();
    private ChildProcess? _process;

    private ModernApiServer(TestDependencies dependencies, string? coreKubeconfig)
    {
        _dependencies = dependencies;
        _coreKubeconfig = coreKubeconfig;
        Kubectl = new Kubectl(
            TestDependencies.Require(dependencies.Kubectl, dependencies.ControlPlaneSkipReason),
            KubeconfigPath,
            _folder.File("kubectl-cache")
        );
    }

    /// <summary>
    /// The path of a kubeconfig with cluster-admin permissions. It includes the server's certificate for verification.
    /// </summary>
    public string KubeconfigPath => _folder.File(Path.Combine("data", "kubeconfig"));

    /// <summary>The real kubectl, configured with that kubeconfig.</summary>
    public Kubectl Kubectl { get; }

    /// <summary>The address of the server, which stays the same after a restart.</summary>
    public Uri Server => new($"https://{_port.Address}");

    /// <summary>The path of the server's log.</summary>
    public string LogFile => _folder.File("crd-apiserver.log");

    /// <summary>
    /// Starts a server behind a control plane, which takes about 2 s. Dispose it before the control plane.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The server is not installed; see <see cref="TestDependencies.ModernApiServerSkipReason"/>.
    /// </exception>
    public static Task<ModernApiServer> StartBehindAsync(
        ControlPlane core,
        CancellationToken cancellationToken,
        TestDependencies? dependencies = null
    )
    {
        ArgumentNullException.ThrowIfNull(core);
        return StartAsync(dependencies ?? TestDependencies.Current, core.KubeconfigPath, cancellationToken);
    }

    /// <summary>
    /// Starts a server without a control plane. It serves only custom resources and admission, and treats every
    /// namespace as existing.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The server is not installed; see <see cref="TestDependencies.ModernApiServerSkipReason"/>.
    /// </exception>
    public static Task<ModernApiServer> StartStandaloneAsync(
        CancellationToken cancellationToken,
        TestDependencies? dependencies = null
    ) => StartAsync(dependencies ?? TestDependencies.Current, coreKubeconfig: null, cancellationToken);

    /// <summary>Creates a typed client with cluster-admin permissions. The caller must dispose it.</summary>
    public Kubernetes CreateClient() => new(KubernetesClientConfiguration.BuildConfigFromConfigFile(KubeconfigPath));

    /// <summary>Starts the server with its existing port and data. Does nothing if it is already running.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (_process is { HasExited: false })
        {
            return;
        }

        // The server creates the ready file when CRDs and admission work, which is later than /readyz. Delete the file
        // of an earlier start.
        var dataFolder = _folder.CreateFolder("data");
        var readyFile = Path.Combine(dataFolder, "ready");
        File.Delete(readyFile);
        string[] arguments =
        [
            "--data-dir",
            dataFolder,
            // The address is also advertised to the core, whose aggregator reaches it through a Service of type
            // ExternalName.
            "--listen",
            _port.Address,
            .. _coreKubeconfig is null ? [] : new[] { "--behind", _coreKubeconfig },
        ];
        for (var attempt = 1; ; attempt++)
        {
            _process = ChildProcess.Start(
                "crd-apiserver",
                _dependencies.CrdApiServer!,
                arguments,
                LogFile,
                ToolRun.GoEnvironment
            );
            try
            {
                await _process.WaitUntilAsync(
                    _ => Task.FromResult(File.Exists(readyFile)),
                    StartTimeout,
                    cancellationToken
                );
                return;
            }
            catch (ChildProcessException failure)
                when (attempt < MaxStartAttempts
                    && failure.Message.Contains("address already in use", StringComparison.Ordinal)
                )
            {
                // The server also chooses ephemeral ports, which another connection can take before it binds them.
                await _process.DisposeAsync();
            }
        }
    }

    /// <summary>
    /// Sends SIGTERM. The server first removes its groups from the core's discovery, so they disappear for clients of
    /// the core.
    /// </summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_process is not null)
        {
            _ = await _process.StopAsync(StopGracePeriod, cancellationToken);
        }
    }

    /// <summary>Sends SIGKILL. The core keeps the groups in its discovery and responds with 503 for them.</summary>
    public Task KillAsync() => _process?.KillAsync() ?? Task.CompletedTask;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _port.Dispose();
        _folder.Dispose();
    }

    private static async Task<ModernApiServer> StartAsync(
        TestDependencies dependencies,
        string? coreKubeconfig,
        CancellationToken cancellationToken
    )
    {
        if (dependencies.ModernApiServerSkipReason is { } reason)
        {
            throw new InvalidOperationException(reason);
        }

        var server = new ModernApiServer(dependencies, coreKubeconfig);
        try
        {
            await server.StartAsync(cancellationToken);
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }
}
