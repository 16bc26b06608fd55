using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>
/// A control plane, a broker, a Git server, a reconciler and a worker. The broker holds the event topic and stands in
/// for the one KafkaCluster, whose pods do not run.
/// </summary>
internal sealed class CommitPlatform : IAsyncDisposable
{
    private static readonly TimeSpan QuietInterval = TimeSpan.FromMilliseconds(500);

    private readonly TempFolder _folder = new("bench-commit");
    private readonly Stack<IAsyncDisposable> _started = new();
    private readonly HttpClient _http = new();
    private readonly byte[] _hookSecret = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32));
    private WorkingCopy _workingCopy = null!;
    private OutcomeWatcher? _outcomes;

    public Kubectl Kubectl { get; private set; } = null!;

    public string BootstrapServers { get; private set; } = "";

    public MeasuredProcess Reconciler { get; private set; } = null!;

    public MeasuredProcess Worker { get; private set; } = null!;

    public static async Task<CommitPlatform> StartAsync(CancellationToken cancellationToken)
    {
        var platform = new CommitPlatform();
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

        await _workingCopy.GitAsync(cancellationToken, "add", "--all");
        var requests = await Worker.CountRequestsAsync(cancellationToken);
        var (reconcilerCpu, workerCpu) = (Reconciler.CpuTime, Worker.CpuTime);
        var applied = Task.Run(() => _outcomes!.WaitForApplied(files.Count, cancellationToken), cancellationToken);
        var committed = Stopwatch.GetTimestamp();
        await _workingCopy.CommitAndPushAsync(
            new Dictionary<string, string?>(),
            $"Change {files.Count} resources",
            cancellationToken
        );
        var hooked = Stopwatch.GetTimestamp();
        await SendHookAsync(cancellationToken);
        var finished = await applied;

        // Work that the processes do after the last outcome is part of their CPU time.
        await WaitUntilQuietAsync(cancellationToken);
        var result = new CommitResult(
            Stopwatch.GetElapsedTime(committed, finished),
            Stopwatch.GetElapsedTime(hooked, finished),
            Reconciler.CpuTime - reconcilerCpu,
            Worker.CpuTime - workerCpu,
            await Worker.CountRequestsAsync(cancellationToken) - requests
        );
        if (files.Count > 1)
            Console.WriteLine($"  applied {files.Count} changes in {result.Elapsed.TotalSeconds:0.0} s");
        return result;
    }

    public async ValueTask DisposeAsync()
    {
        _outcomes?.Dispose();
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
        var plane = Own(await ControlPlane.StartAsync(cancellationToken, TestDependencies.Current.Modern));
        Own(FakeKubelet.Start(plane.KubeconfigPath));
        Kubectl = plane.Kubectl;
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
        foreach (var name in new[] { Workload.Namespace, Floor.Namespace })
            (await Kubectl.RunAsync(cancellationToken, "create", "namespace", name)).EnsureSuccess();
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
            new Dictionary<string, string?> { ["cluster.yaml"] = CommitManifests.Cluster },
            "Add the cluster",
            cancellationToken
        );
        await File.WriteAllBytesAsync(_folder.File("hook-secret"), _hookSecret, cancellationToken);
        string[] common =
        [
            "--kubeconfig",
            Kubectl.KubeconfigPath,
            "--namespace",
            Workload.Namespace,
            "--bootstrap-servers",
            BootstrapServers,
            $"--Kafka:Bootstrap:KafkaCluster/{Workload.Namespace}/orders",
            BootstrapServers,
            "--LeaderElection:Enabled=true",
            $"--LeaderElection:Namespace={Workload.Namespace}",
        ];
        Worker = Own(
            new MeasuredProcess(
                "worker",
                _folder.File("worker.log"),
                [.. common, "--spool-directory", _folder.CreateFolder("worker-spool")]
            )
        );
        Reconciler = Own(
            new MeasuredProcess(
                "reconciler",
                _folder.File("reconciler.log"),
                [
                    .. common,
                    "--repository",
                    repository.HttpsUrl,
                    "--ca-file",
                    git.CaFile,
                    "--hook-secret-file",
                    _folder.File("hook-secret"),
                    "--spool-directory",
                    _folder.CreateFolder("reconciler-spool"),
                    "--cache-directory",
                    _folder.CreateFolder("git-cache"),
                ]
            )
        );
        await Task.WhenAll(
            Worker.WaitUntilReadyAsync(cancellationToken),
            Reconciler.WaitUntilReadyAsync(cancellationToken)
        );
        _outcomes = new OutcomeWatcher(BootstrapServers);
        await Task.Run(() => _outcomes.WaitForApplied(1, cancellationToken), cancellationToken);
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
            var before = Reconciler.CpuTime + Worker.CpuTime;
            await Task.Delay(QuietInterval, cancellationToken);
            if (Reconciler.CpuTime + Worker.CpuTime - before < QuietInterval / 10)
                return;
        }
    }
}
