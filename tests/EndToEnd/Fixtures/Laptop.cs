using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// A machine outside the cluster: a network namespace that has only a loopback interface, and so no route and no DNS
/// server. A Unix socket relays one loopback port to the API server. Not thread-safe.
/// </summary>
internal sealed class Laptop(EmptyCluster cluster) : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TempFolder _folder = new("laptop");
    private readonly Uri _apiServer = new(
        KubernetesClientConfiguration.BuildConfigFromConfigFile(cluster.Nodes.KubeconfigPath).Host
    );
    private ChildProcess? _outerRelay;
    private ChildProcess? _network;
    private ChildProcess? _run;

    private Dictionary<string, string?> Environment =>
        new(StringComparer.Ordinal)
        {
            ["HOME"] = cluster.Home,
            ["KUBECONFIG"] = cluster.Nodes.KubeconfigPath,
            ["KUBERNETES_SERVICE_HOST"] = null,
        };

    /// <summary>Runs a scenario, and prints the output of <c>gitopskafka run</c> afterward.</summary>
    public static Task RunAsync(ITestOutputHelper output, Func<EmptyCluster, Laptop, Task> scenario) =>
        EmptyCluster.RunAsync(
            output,
            async cluster =>
            {
                await using var laptop = new Laptop(cluster);
                await laptop.ConnectAsync();
                await scenario(cluster, laptop);
            },
            withProductImage: false
        );

    /// <summary>Runs a program on the laptop. A nonzero exit code does not throw.</summary>
    public async Task<ToolRun> ExecuteAsync(params IEnumerable<string> commandLine)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(3));
        return await ToolRun.RunAsync("nsenter", InNetwork(commandLine), timeout.Token, Environment, cluster.Home);
    }

    /// <summary>Runs <c>gitopskafka</c> and prints its output. A nonzero exit code does not throw.</summary>
    public async Task<ToolRun> RunCliAsync(params IEnumerable<string> arguments)
    {
        var run = await ExecuteAsync(["dotnet", Checkout.GetProgramPath("cli"), .. arguments]);
        cluster.LogStep(
            $"gitopskafka {string.Join(' ', arguments)}: exit code {run.ExitCode}\n{run.Output}{run.Error}"
        );
        return run;
    }

    /// <summary>Starts <c>gitopskafka run</c> for the repository, after it has stopped the previous process.</summary>
    public async Task StartRunAsync(params IEnumerable<string> arguments)
    {
        await StopRunAsync();
        string[] command = ["dotnet", Checkout.GetProgramPath("cli"), "run", "--repository", cluster.Repository.Path];
        _run = ChildProcess.Start(
            "run",
            "nsenter",
            InNetwork([.. command, .. arguments]),
            _folder.File("run.log"),
            Environment
        );
    }

    /// <summary>Waits for a condition, and fails immediately if <c>gitopskafka run</c> exits.</summary>
    public async Task WaitUntilAsync(Func<Task<bool>> condition, string description)
    {
        await cluster.WaitUntilAsync(
            () => _run!.HasExited ? throw new InvalidOperationException("gitopskafka run has exited.") : condition(),
            description
        );
        cluster.LogStep(description);
    }

    /// <inheritdoc cref="WaitUntilAsync"/>
    public Task WaitForReadyAsync(string resource) =>
        WaitUntilAsync(
            async () => (await cluster.FindReadyConditionAsync(resource, "streaming"))?["status"]?.ToString() == "True",
            $"{resource} to be Ready"
        );

    /// <summary>Writes a kubeconfig for a service account of the namespace <c>streaming</c>.</summary>
    public async Task<string> CreateKubeconfigAsync(string account)
    {
        await cluster.KubectlAsync("-n", "streaming", "create", "serviceaccount", account);
        var token = await cluster.KubectlAsync("-n", "streaming", "create", "token", account);
        var caBundle = await cluster.KubectlAsync(
            "config",
            "view",
            "--raw",
            "--output=jsonpath={.clusters[0].cluster.certificate-authority-data}"
        );
        return Kubeconfig.Write(_folder.File(account), _apiServer, caBundle, token, account);
    }

    public async ValueTask DisposeAsync()
    {
        await StopRunAsync();
        foreach (var process in new[] { _network, _outerRelay }.OfType<ChildProcess>())
            await process.DisposeAsync();
        _folder.Dispose();
    }

    private async Task StopRunAsync()
    {
        if (_run is null)
            return;
        await _run.StopAsync(TimeSpan.FromSeconds(30), None);
        cluster.Output.WriteLine(_run.ReadLogTail(80));
        await _run.DisposeAsync();
        File.Delete(_run.LogFile);
        _run = null;
    }

    private async Task ConnectAsync()
    {
        var socket = _folder.File("api.sock");
        _outerRelay = ChildProcess.Start(
            "outer relay",
            "socat",
            [$"UNIX-LISTEN:{socket},fork,backlog=128", $"TCP:{_apiServer.Authority},nodelay"],
            _folder.File("outer.log")
        );
        _network = ChildProcess.Start(
            "laptop network",
            "unshare",
            [
                "--net",
                "sh",
                "-ec",
                "PATH=$PATH:/usr/sbin:/sbin; ip link set lo up; exec socat \"$@\"",
                "sh",
                $"TCP-LISTEN:{_apiServer.Port},bind={_apiServer.Host},fork,nodelay,backlog=128",
                $"UNIX-CONNECT:{socket}",
            ],
            _folder.File("inner.log")
        );
        await _network.WaitUntilAsync(_ => IsConnectedAsync(), TimeSpan.FromMinutes(1), None);
    }

    private async Task<bool> IsConnectedAsync()
    {
        var isIsolated = NetworkOf($"{_network!.Id}") != NetworkOf("self");
        return isIsolated
            && (await ExecuteAsync(TestDependencies.Current.Kubectl!, "get", "--raw", "/readyz")).ExitCode == 0;
    }

    private static string? NetworkOf(string process) => new FileInfo($"/proc/{process}/ns/net").LinkTarget;

    private string[] InNetwork(IEnumerable<string> commandLine) =>
        ["--target", $"{_network!.Id}", "--net", .. commandLine];
}
