using System.Security.Cryptography;
using GitOpsKafka.Tests.Integration.Generated.Kubernetes;

namespace GitOpsKafka.Tests.Integration.Generated;

/// <summary>
/// The reconciler and the worker of one history, with their own repository and event topic. They run with the
/// permissions of their service accounts, and start at the first push. Not thread-safe.
/// </summary>
/// <param name="clusters">The bootstrap servers of the KafkaClusters.</param>
internal sealed class ReplayProcesses(
    ControlPlane plane,
    GitServer git,
    KafkaBroker eventBroker,
    IReadOnlyDictionary<ResourceKey, string> clusters
) : IAsyncDisposable
{
    public const string SourceName = "platform";

    /// <summary>The intervals that decide how soon the platform is at rest, shortened from up to two minutes.</summary>
    private static readonly string[] WorkerIntervals =
    [
        "--Worker:ScanInterval=00:00:02",
        "--Worker:DependencyTimeout=00:00:20",
        "--HealthChecks:Interval=00:00:02",
        "--Certificates:Interval=00:00:05",
        "--Certificates:PendingInterval=00:00:02",
    ];

    private readonly string _name = $"replay-{Guid.NewGuid():n}";
    private readonly TempFolder _folder = new("replay");
    private readonly byte[] _hookSecret = Encoding.ASCII.GetBytes(RandomNumberGenerator.GetHexString(32));
    private readonly List<ProductProcess> _processes = [];
    private IEnumerable<string> _paths = [];
    private GitRepository? _repository;
    private WorkingCopy? _workingCopy;
    private EventTopicRecorder? _recorder;

    /// <summary>The newest commit; null before the first push.</summary>
    public string? Head { get; private set; }

    /// <summary>The events in the order of the event topic, which has one partition.</summary>
    public IReadOnlyList<EventEnvelope> Events => _recorder?.All.ConvertAll(arrival => arrival.Envelope) ?? [];

    public string Logs => string.Join('\n', _processes.Select(process => $"--- {process.Name}\n{process.Log}"));

    public async Task<string> PushAsync(IReadOnlyDictionary<string, string> files, string message)
    {
        _repository ??= await git.CreateRepositoryAsync(_name, default);
        _workingCopy ??= await _repository.CloneAsync(default);
        var changes = _paths
            .Union(files.Keys)
            .ToDictionary(path => path, string? (path) => files.GetValueOrDefault(path));
        _paths = files.Keys;
        Head = await _workingCopy.CommitAndPushAsync(changes, message, default);
        if (_processes is [var reconciler, _])
            await reconciler.SendHookAsync(_hookSecret);
        else
            await StartAsync(_repository);
        return Head;
    }

    public void AssertRunning()
    {
        if (_processes.Find(process => !process.IsRunning) is { } exited)
            Assert.Fail($"The {exited.Name} exited:\n{exited.Log}");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
            await process.DisposeAsync();
        if (_recorder is not null)
            await _recorder.DisposeAsync();
        _folder.Dispose();
    }

    private async Task StartAsync(GitRepository repository)
    {
        await File.WriteAllBytesAsync(_folder.File("hook-secret"), _hookSecret);
        await AddProcessAsync(
            "reconciler",
            "--Reconciler:ResyncInterval=00:00:02",
            $"--Git:Url={repository.GitUrl}",
            $"--Git:Name={SourceName}",
            $"--Git:CacheDirectory={_folder.CreateFolder("git-cache")}",
            $"--Hooks:SecretFile={_folder.File("hook-secret")}"
        );
        await AddProcessAsync(
            "worker",
            [
                "--Worker:Name=worker-0",
                "--Worker:Image=registry.example.com/gitopskafka:0.1.0",
                "--HealthChecks:MaxDiskUsage=1",
                $"--Pump:GroupId={_name}",
                .. WorkerIntervals,
            ]
        );
        await Task.WhenAll(_processes.Select(process => process.StartWithoutReadinessAsync(default)));
        _recorder = await EventTopicRecorder.StartAsync(eventBroker.BootstrapServers, _name);
    }

    private async Task AddProcessAsync(string program, params string[] arguments)
    {
        var kubeconfig = await plane.WriteKubeconfigAsync(
            RealKubernetes.ProductNamespace,
            $"gitopskafka-{program}",
            default
        );
        string[] shared =
        [
            $"--Kubernetes:Kubeconfig={kubeconfig}",
            $"--Bus:BootstrapServers={eventBroker.BootstrapServers}",
            $"--Bus:Topic={_name}",
            "--Bus:Partitions=1",
            $"--Bus:SpoolDirectory={_folder.CreateFolder($"{program}-spool")}",
            .. clusters.Select(cluster => $"--Kafka:Bootstrap:{cluster.Key}={cluster.Value}"),
        ];
        _processes.Add(new ProductProcess(program, _folder.Path, [.. shared, .. arguments]) { UsesDns = false });
    }
}
