using System.Diagnostics;
using System.Net;
using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Crashes;

/// <summary>
/// One installation of the product on the shared servers, with its own namespace, repository, event topic and consumer
/// group. Each restart creates a new process. The spools and the Git cache survive restarts, as they do on volumes.
/// </summary>
internal sealed class CrashEnvironment : IAsyncDisposable
{
    private readonly CrashServers _servers;
    private readonly TempFolder _folder;
    private readonly List<ProductProcess> _processes = [];
    private GitRepository _repository = null!;
    private WorkingCopy _workingCopy = null!;

    private CrashEnvironment(CrashServers servers, string name) =>
        (_servers, Name, _folder) = (servers, name, new TempFolder(name));

    /// <summary>The name of the installation, which is also its namespace.</summary>
    public string Name { get; }

    public CrashServers Servers => _servers;

    public GitRepository Repository => _repository;

    public TestAuditLog AuditLog => new(_servers.Kafka.BootstrapServers, $"changes.{Name}");

    /// <summary>Additional arguments of the processes that are created from now on.</summary>
    public IReadOnlyList<string> ExtraArguments { get; set; } = [];

    /// <summary>More arguments for the workers only, because the reconciler rejects their keys.</summary>
    public IReadOnlyList<string> WorkerArguments { get; set; } = [];

    /// <summary>The newest commit that was pushed.</summary>
    public string Head { get; private set; } = "";

    public static async Task<CrashEnvironment> BuildAsync(CrashServers servers, string name)
    {
        var environment = new CrashEnvironment(servers, name);
        await servers.Plane.Kubectl.ApplyAsync(
            $"apiVersion: v1\nkind: Namespace\nmetadata: {{name: {name}}}\n",
            CancellationToken.None
        );
        environment._repository = await servers.Git.CreateRepositoryAsync(name, CancellationToken.None);
        environment._workingCopy = await environment._repository.CloneAsync(CancellationToken.None);
        await environment.PushAsync(
            new Dictionary<string, string?> { ["README.md"] = "Our Kafka platform\n" },
            "Begin"
        );
        return environment;
    }

    /// <summary>Creates a reconciler process without starting it.</summary>
    public ProductProcess CreateReconciler(string? killAt = null, params string[] arguments) =>
        CreateProcess(
            "reconciler",
            "reconciler",
            killAt,
            [
                "--repository",
                _repository.HttpsUrl,
                "--ca-file",
                _servers.Git.CaFile,
                "--poll-interval",
                "00:00:01",
                "--cache-directory",
                _folder.CreateFolder("git-cache"),
                .. arguments,
            ]
        );

    /// <summary>Moves a spool or the Git cache away, which unlike a deletion cannot race with a write.</summary>
    public void LoseFolder(string name) =>
        Directory.Move(_folder.CreateFolder(name), _folder.File($"lost-{Guid.NewGuid():n}"));

    /// <summary>Creates a worker process without starting it.</summary>
    /// <param name="name">The worker's name in the audit log. Each name has its own spool.</param>
    public ProductProcess CreateWorker(string name = "worker", string? killAt = null) =>
        CreateProcess("worker", name, killAt, ["--name", name, "--group", Name, .. WorkerArguments]);

    public async Task PushAsync(IReadOnlyDictionary<string, string?> files, string message) =>
        Head = await _workingCopy.CommitAndPushAsync(files, message, CancellationToken.None);

    /// <summary>Returns an object in the namespace, or null if it does not exist.</summary>
    /// <param name="path">
    /// The API prefix and the object, such as <c>apis/apps/v1 statefulsets/orders-brokers</c>.
    /// </param>
    public async Task<JsonElement?> GetAsync(string path)
    {
        var parts = path.Split(' ');
        try
        {
            using var response = await _servers.Plane.Http.GetAsync(
                new Uri($"{parts[0]}/namespaces/{Name}/{parts[1]}", UriKind.Relative)
            );
            return response.StatusCode == HttpStatusCode.NotFound
                ? null
                : JsonElement.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
        }
        catch (HttpRequestException)
        {
            // The API server is down, which some tests do on purpose.
            return default(JsonElement);
        }
    }

    /// <summary>
    /// Waits until nothing is pending. After the timeout, the test fails with a description of what is still pending.
    /// </summary>
    /// <param name="findPending">Describes what is pending, or returns null if nothing is.</param>
    public async Task ConvergeAsync(Func<Task<string?>> findPending, TimeSpan timeout)
    {
        var started = Stopwatch.GetTimestamp();
        while (await findPending() is { } pending)
        {
            Assert.True(
                Stopwatch.GetElapsedTime(started) < timeout,
                $"{Name} did not converge: timed out waiting for {pending}"
            );
            await Task.Delay(100);
        }
    }

    /// <summary>
    /// Describes what the audit log still lacks: the observation of the newest commit, or the outcome of a request.
    /// Returns null if the log is complete.
    /// </summary>
    public async Task<string?> FindPendingEventAsync()
    {
        List<EventEnvelope> events;
        try
        {
            events = await AuditLog.ReadEventsAsync();
        }
        catch (KafkaException exception)
        {
            return $"a response from the event topic ({exception.Error.Reason})";
        }

        if (
            !events.Any(envelope =>
                envelope.Data is PlatformEvent.RevisionObserved observed && observed.Commit.Sha == Head
            )
        )
            return "the newest commit in the audit log";
        foreach (var (index, envelope) in events.Index())
        {
            if (envelope.Data is not PlatformEvent.ChangeFailed failed)
                continue;
            // A restarted worker leaves a deletion to the reconciler, which must request it again.
            Assert.True(
                failed.Reason is "DeletionUnconfirmed" or "UpdateUnconfirmed",
                $"{failed.Resource} failed: {failed.Message}"
            );
            if (!events.Skip(index).Any(later => CompletedResourceOf(later.Data) == failed.Resource))
                return $"the repeated deletion of {failed.Resource}";
        }

        var open = AuditLogProjection.Of(events).Open;
        return open.IsEmpty ? null : $"the outcome of {open[0].Resource} ({open[0].ChangeId})";
    }

    /// <summary>A worker that is killed after its last write leaves nothing to do for the next one.</summary>
    private static ResourceKey? CompletedResourceOf(PlatformEvent? data) =>
        data switch
        {
            PlatformEvent.ChangeApplied applied => applied.Resource,
            PlatformEvent.ChangeUnchanged unchanged => unchanged.Resource,
            _ => null,
        };

    /// <summary>Returns the logs of all processes that were created.</summary>
    public string ReadLogs() => string.Join('\n', _processes.Select(process => $"--- {process.Name}\n{process.Log}"));

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
            await process.DisposeAsync();
        _folder.Dispose();
    }

    private ProductProcess CreateProcess(string program, string name, string? killAt, params string[] programArguments)
    {
        var (cluster, kafka) = ($"KafkaCluster/{Name}/orders", _servers.Kafka.BootstrapServers);
        string[] sharedArguments =
        [
            "--kubeconfig",
            _servers.Plane.KubeconfigPath,
            "--namespace",
            Name,
            "--bootstrap-servers",
            kafka,
            "--topic",
            $"changes.{Name}",
            $"--Kafka:Bootstrap:{cluster}",
            kafka,
            "--spool-directory",
            _folder.CreateFolder($"{name}-spool"),
            "--Bus:Kafka:session.timeout.ms",
            "2000",
            "--Bus:Kafka:heartbeat.interval.ms",
            "500",
        ];
        var process = new ProductProcess(
            program,
            _folder.CreateFolder($"{name}-life-{_processes.Count}"),
            [
                .. sharedArguments,
                .. programArguments,
                .. ExtraArguments,
                .. killAt is null ? [] : new[] { "--Faults:KillAt", killAt },
            ]
        );
        _processes.Add(process);
        return process;
    }
}
