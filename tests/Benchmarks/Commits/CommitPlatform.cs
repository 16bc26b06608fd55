using System.Diagnostics;
using System.Security.Cryptography;
using GitOpsKafka.Benchmarks.Admission;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>
/// A control plane, a broker, a Git server, a reconciler and a worker. The broker holds the event topic and stands in
/// for the one KafkaCluster, whose pods do not run.
/// </summary>
internal sealed class CommitPlatform(PlatformSetup setup) : IAsyncDisposable
{
    private static readonly TimeSpan QuietInterval = TimeSpan.FromMilliseconds(500);

    private readonly TempFolder _folder = new("bench-commit");
    private readonly Stack<IAsyncDisposable> _started = new();
    private readonly HttpClient _http = new();
    private readonly byte[] _hookSecret = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32));
    private readonly List<MeasuredProcess> _processes = [];
    private readonly List<MeasuredWebhook> _webhooks = [];
    private ControlPlane _plane = null!;
    private string[] _gitArguments = [];
    private WorkingCopy _workingCopy = null!;
    private OutcomeWatcher? _outcomes;

    public Kubectl Kubectl { get; private set; } = null!;

    public string BootstrapServers { get; private set; } = "";

    public MeasuredProcess Reconciler => _processes[0];

    public MeasuredProcess Worker => _processes[1];

    public IEnumerable<ProcessFigures> Processes =>
        [.. _processes.Select(process => process.Figures), .. _webhooks.Select(webhook => webhook.Figures)];

    public static string? SkipReason =>
        TestDependencies.Current.ControllersSkipReason
        ?? TestDependencies.Current.KafkaSkipReason
        ?? TestDependencies.Current.GitHttpsSkipReason;

    public static async Task<CommitPlatform> StartAsync(
        CancellationToken cancellationToken,
        PlatformSetup? setup = null
    )
    {
        var platform = new CommitPlatform(setup ?? new PlatformSetup());
        try
        {
            await platform.StartKubernetesAsync(cancellationToken);
            await platform.StartKafkaAsync(cancellationToken);
            await platform.StartProductAsync(cancellationToken);
            return platform;
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Commits and pushes files with one resource each, sends the push hook, and waits until all are applied.
    /// </summary>
    public async Task<CommitResult> CommitAsync(
        IReadOnlyDictionary<string, string?> files,
        CancellationToken cancellationToken
    )
    {
        foreach (var (path, text) in files)
        {
            var file = new FileInfo(Path.Combine(_workingCopy.Folder, path));
            file.Directory!.Create();
            await File.WriteAllTextAsync(file.FullName, text, cancellationToken);
        }

        await _workingCopy.GitAsync(cancellationToken, "add", files.Count == 1 ? files.Keys.Single() : "--all");
        var requests = await Worker.CountRequestsAsync(cancellationToken);
        var (reconcilerCpu, workerCpu) = (Reconciler.Figures.CpuTime, Worker.Figures.CpuTime);
        var applied = Task.Run(() => _outcomes!.WaitForApplied(files.Count, cancellationToken), cancellationToken);
        var committed = Stopwatch.GetTimestamp();
        await _workingCopy.CommitAsync(
            new Dictionary<string, string?>(),
            $"Change {files.Count} resources",
            cancellationToken
        );
        var pushed = Stopwatch.GetTimestamp();
        await _workingCopy.PushAsync(cancellationToken);
        var hooked = Stopwatch.GetTimestamp();
        await SendHookAsync(cancellationToken);
        var finished = await applied;

        // Work that the processes do after the last outcome is part of their CPU time.
        await WaitUntilQuietAsync(cancellationToken);
        var result = new CommitResult(
            Stopwatch.GetElapsedTime(committed, finished),
            Stopwatch.GetElapsedTime(pushed, finished),
            Stopwatch.GetElapsedTime(hooked, finished),
            Reconciler.Figures.CpuTime - reconcilerCpu,
            Worker.Figures.CpuTime - workerCpu,
            await Worker.CountRequestsAsync(cancellationToken) - requests
        );
        if (files.Count > 1)
            Console.WriteLine($"  applied {files.Count} changes in {result.Elapsed.TotalSeconds:0.0} s");
        return result;
    }

    /// <summary>Stops all processes, pushes a commit, and starts them again with their volumes.</summary>
    /// <returns>The time from their start until the commit is applied.</returns>
    public async Task<TimeSpan> RestartAsync(
        IReadOnlyDictionary<string, string?> files,
        CancellationToken cancellationToken
    )
    {
        await Task.WhenAll(_processes.Select(process => process.StopAsync(cancellationToken)));
        await DisposeProcessesAsync();
        await _workingCopy.CommitAndPushAsync(files, "Change resources during a restart", cancellationToken);
        var started = Stopwatch.GetTimestamp();
        var applied = Task.Run(() => _outcomes!.WaitForApplied(files.Count, cancellationToken), cancellationToken);
        await StartProcessesAsync(cancellationToken);
        return Stopwatch.GetElapsedTime(started, await applied);
    }

    public async ValueTask DisposeAsync()
    {
        _outcomes?.Dispose();
        await DisposeProcessesAsync();
        while (_started.TryPop(out var part))
            await part.DisposeAsync();
        _http.Dispose();
        _folder.Dispose();
    }

    private T Own<T>(T part)
        where T : IAsyncDisposable
    {
        _started.Push(part);
        return part;
    }

    private async Task StartKubernetesAsync(CancellationToken cancellationToken)
    {
        _plane = Own(await ControlPlane.StartAsync(cancellationToken));
        Own(FakeKubelet.Start(_plane.KubeconfigPath));
        Kubectl = _plane.Kubectl;
        (
            await Kubectl.RunAsync(
                cancellationToken,
                "apply",
                "--server-side",
                "-f",
                Path.Combine(Checkout.Root, "manifests", "crds")
            )
        ).EnsureSuccess();
        await Kubectl.WaitForCrdsAsync(cancellationToken);
        var namespaces = (setup.Clusters?.Keys ?? [])
            .Union([Workload.Namespace, Floor.Namespace])
            .Select(name => $"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n");
        (await Kubectl.ApplyAsync(string.Join("---\n", namespaces), cancellationToken)).EnsureSuccess();

        // Every installation has this ConfigMap, in which the reconciler reports the status of its repository.
        var repository = $"""
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: gitopskafka-repository
              namespace: {Workload.Namespace}
              labels:
                gitopskafka.io/cluster: repository.gitopskafka
            """;
        (await Kubectl.ApplyAsync(repository, cancellationToken)).EnsureSuccess();
    }

    private async Task StartKafkaAsync(CancellationToken cancellationToken)
    {
        var settings = new Dictionary<string, string>
        {
            ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            ["super.users"] = "User:ANONYMOUS",
        };
        var broker = Own(await KafkaBroker.FormatNewAsync(cancellationToken, settings: settings));

        // The test brokers are tuned for a short life. This one needs the heap and the compiler of a production broker.
        broker.JavaOptions = ["-Xms1g", "-Xmx2g", "-XX:TieredStopAtLevel=4"];
        await broker.StartAsync(cancellationToken);
        BootstrapServers = broker.BootstrapServers;
    }

    private async Task StartProductAsync(CancellationToken cancellationToken)
    {
        var git = Own(await GitServer.StartAsync(cancellationToken));
        var repository = await git.CreateRepositoryAsync("platform", cancellationToken);
        _workingCopy = await repository.CloneAsync(cancellationToken);
        await _workingCopy.CommitAndPushAsync(
            new Dictionary<string, string?> { ["cluster.yaml"] = setup.Cluster },
            "Add the cluster",
            cancellationToken
        );
        await File.WriteAllBytesAsync(_folder.File("hook-secret"), _hookSecret, cancellationToken);
        await _workingCopy.GitAsync(cancellationToken, "config", "gc.auto", "0");
        _gitArguments =
        [
            $"--Git:MaxFiles={setup.MaxFiles}",
            $"--Git:Namespace={Workload.Namespace}",
            $"--repository={repository.HttpsUrl}",
            $"--ca-file={git.CaFile}",
            $"--hook-secret-file={_folder.File("hook-secret")}",
        ];
        await StartProcessesAsync(cancellationToken);
        _outcomes = new OutcomeWatcher(BootstrapServers);
        await Task.Run(() => _outcomes.WaitForApplied(1, cancellationToken), cancellationToken);
    }

    /// <summary>Starts the replicas in turn, so that the first reconciler is the leader.</summary>
    private async Task StartProcessesAsync(CancellationToken cancellationToken)
    {
        while (_webhooks.Count < setup.Webhooks)
            _webhooks.Add(new MeasuredWebhook(_plane, setup.MemoryLimitMiB));
        for (var replica = 0; replica < setup.Replicas; replica++)
        {
            var cache = _folder.CreateFolder($"git-cache-{replica}");
            _processes.Add(Start("reconciler", replica, [.. _gitArguments, $"--cache-directory={cache}"]));
            _processes.Add(Start("worker", replica, []));
            await Task.WhenAll(_processes.Select(process => process.WaitUntilReadyAsync(cancellationToken)));
        }
        await Task.WhenAll(_webhooks.Select(webhook => webhook.WaitUntilReadyAsync(cancellationToken)));
    }

    private MeasuredProcess Start(string program, int replica, string[] arguments)
    {
        var name = $"{program}-{replica}";
        var clusters = setup.Clusters ?? new Dictionary<string, string> { [Workload.Namespace] = BootstrapServers };
        string[] common =
        [
            $"--kubeconfig={Kubectl.KubeconfigPath}",
            .. setup.Clusters is null ? [$"--namespace={Workload.Namespace}"] : Array.Empty<string>(),
            $"--bootstrap-servers={BootstrapServers}",
            .. clusters.Select(cluster => $"--Kafka:Bootstrap:KafkaCluster/{cluster.Key}/orders={cluster.Value}"),
            "--LeaderElection:Enabled=true",
            $"--LeaderElection:Namespace={Workload.Namespace}",
            $"--LeaderElection:Identity={name}",
            $"--spool-directory={_folder.CreateFolder($"{name}-spool")}",
        ];
        return new MeasuredProcess(
            program,
            _folder.File($"{name}.log"),
            [.. common, .. arguments],
            setup.MemoryLimitMiB
        );
    }

    private async Task DisposeProcessesAsync()
    {
        foreach (var process in _processes.Concat<IAsyncDisposable>(_webhooks))
            await process.DisposeAsync();
        _processes.Clear();
        _webhooks.Clear();
    }

    private async Task SendHookAsync(CancellationToken cancellationToken)
    {
        var body = """{"ref":"refs/heads/main"}"""u8.ToArray();
        using var content = new ByteArrayContent(body);
        content.Headers.Add(
            "X-Signature",
            $"sha256={Convert.ToHexStringLower(HMACSHA256.HashData(_hookSecret, body))}"
        );
        using var response = await _http.PostAsync(
            new Uri(Reconciler.Url, "hooks/generic"),
            content,
            cancellationToken
        );
        response.EnsureSuccessStatusCode();
    }

    /// <summary>
    /// Waits, for at most 10 seconds, until the two processes together use less than a tenth of a core.
    /// </summary>
    private async Task WaitUntilQuietAsync(CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < 20; attempt++)
        {
            var before = Reconciler.Figures.CpuTime + Worker.Figures.CpuTime;
            await Task.Delay(QuietInterval, cancellationToken);
            if (Reconciler.Figures.CpuTime + Worker.Figures.CpuTime - before < QuietInterval / 10)
                return;
        }
    }
}
