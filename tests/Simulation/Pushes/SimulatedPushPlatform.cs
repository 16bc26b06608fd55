using System.Diagnostics.CodeAnalysis;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Tests.Support.Bus;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Pushes;
using GitOpsKafka.Tests.Support.Time;

namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>Runs one push history with real Git repositories and simulated servers.</summary>
internal sealed class SimulatedPushPlatform : IPushPlatform, IDisposable
{
    private const string Namespace = PlatformManifests.Namespace;

    private const string DelayLine = "  deletionDelay: 1m\n";

    private const int MaxOutageSeconds = 40;

    /// <summary>Exceeds an outage of the event topic, a restart and a poll interval together.</summary>
    private const int SettleSeconds = 120;

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", Namespace, "orders");
    private static readonly ResourceKey Registry = ResourceKey.Of("ExternalSchemaRegistry", Namespace, "legacy");
    private static readonly ResourceKey Connect = ResourceKey.Of("ExternalKafkaConnect", Namespace, "legacy");

    private static readonly string Servers =
        new ClusterManifest(Cluster.Name, 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = "",
        }.ToYaml()
        + """
              listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}]
              internalTls: true
              authorization: {}
              deletionDelay: 1m
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: ExternalSchemaRegistry
            metadata: {name: legacy, namespace: streaming}
            spec:
              connection: {url: 'https://registry.example.com'}
              mode: Manage
              allowDeletion: true
              deletionDelay: 1m
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: ExternalKafkaConnect
            metadata: {name: legacy, namespace: streaming}
            spec:
              connection: {url: 'https://connect.example.com'}
              mode: Manage
              allowDeletion: true
              deletionDelay: 1m
            ---
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: team, namespace: streaming}
            spec: {url: 'https://git.example.com/team.git', branch: main, path: team, interval: 30s}

            """;

    /// <summary>At most 10 can be removed, so the limit on the deletions of one commit never hides a mistake.</summary>
    private static readonly Manifest[] Manifests =
    [
        new(Manifest.Servers, "servers", Snapshot.PlatformSource) { IsPinned = true },
        new(Manifest.Topic, "carts", Snapshot.TeamSource) { IsPinned = true },
        new(Manifest.Topic, "payments", Snapshot.PlatformSource),
        new(Manifest.Topic, "refunds", Snapshot.TeamSource),
        new(Manifest.User, "checkout", Snapshot.PlatformSource),
        new(Manifest.User, "billing", Snapshot.TeamSource),
        new(Manifest.Subject, "payments-value", Snapshot.PlatformSource),
        new(Manifest.Connector, "export", Snapshot.TeamSource),
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("gitopskafka-pushes-").FullName;
    private readonly Random _random;
    private readonly bool _hasDelay;
    private readonly SourceRepository[] _repositories;
    private readonly SimulatedSpool _spool;
    private readonly PushProcesses _processes;
    private readonly ProcessSupervisor _worker;
    private readonly ProcessSupervisor _reconciler;
    private readonly List<Task> _outages = [];

    public SimulatedPushPlatform(int seed, bool fallsBackIntoPushes = false)
    {
        _random = PushHistory.CreateRandom(seed);
        _hasDelay = seed % 5 == 2;
        Environment = new SimulationEnvironment(Fork());
        _spool = new SimulatedSpool(Environment);
        string[][] layout =
            seed % 3 == 0
                ?
                [
                    [Snapshot.PlatformSource],
                    [Snapshot.TeamSource],
                ]
                :
                [
                    [.. Snapshot.Sources],
                ];
        var paths = Array.ConvertAll(layout, sources => SourceRepository.Init(Path.Combine(_folder, sources[0])));
        _repositories = [.. paths.Zip(layout, (path, sources) => new SourceRepository(path, sources, Render))];
        History = new PushHistory(this, _repositories, Manifests, Fork()) { FallsBackIntoPushes = fallsBackIntoPushes };
        _processes = new PushProcesses(Environment, _spool, Fork())
        {
            PlatformRepository = paths[0],
            TeamRepository = paths[^1],
            CacheDirectory = Path.Combine(_folder, "cache"),
            HasLeaderElection = seed % 4 != 0,
            OnRead = CheckValidity,
            OnDeletion = () => History.Check(Observe()),
        };
        _worker = new ProcessSupervisor("worker", Environment, Fork(), _processes.RunWorkerAsync);
        _reconciler = new ProcessSupervisor("reconciler", Environment, Fork(), _processes.RunReconcilerAsync);
    }

    public SimulationEnvironment Environment { get; }

    public PushHistory History { get; }

    public IReadOnlyList<Incident> Incidents { get; } = Enum.GetValues<Incident>();

    public TimeSpan Elapsed => Environment.Clock.Elapsed;

    public TimeSpan ConvergenceTimeout => TimeSpan.FromMinutes(20);

    /// <summary>Runs the history. <see cref="History"/> then has its failures.</summary>
    public void Run()
    {
        try
        {
            new SimulationLoop(Environment.Clock).Run(RunAsync);
        }
        catch (Exception failure)
        {
            History.Fail(failure.ToString());
        }

        Environment.Recorder.Violations.ForEach(History.Fail);
    }

    public void NotifyPush() => _processes.NotifyPush();

    public async Task CauseAsync(Incident incident)
    {
        if (incident is Incident.KillReconciler or Incident.LoseSpool or Incident.LoseVolume or Incident.LoseStatus)
            _reconciler.Kill();
        if (incident is Incident.LoseSpool or Incident.LoseVolume)
            _spool.Lose();
        switch (incident)
        {
            case Incident.StopReconciler:
                _reconciler.Stop();
                break;
            case Incident.KillWorker:
                _worker.Kill();
                break;
            case Incident.LoseVolume or Incident.DeleteGitCache when Directory.Exists(_processes.CacheDirectory):
                Directory.Delete(_processes.CacheDirectory, recursive: true);
                break;
            case Incident.LoseStatus:
                await RecreateStatusAsync();
                break;
            case Incident.InterruptEventTopic:
                _outages.Add(InterruptEventTopicAsync());
                break;
        }
    }

    public async Task ApproveDeletionsAsync()
    {
        var approval = new Approval(Approval.Deletion, Environment.Clock.GetUtcNow().AddHours(1));
        foreach (
            var live in ResourceKinds.All.SelectMany(kind => Environment.Kubernetes.Store.List(kind.Type, null).Items)
        )
        {
            if (NeededApproval.Of(live) is { HistoryRewritten: true })
                await SimulatedApprover.AnnotateAsync(Environment.Kubernetes, live.Key, $"{approval}");
        }
    }

    public Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), Environment.Clock);

    public async Task<bool> SettleAsync()
    {
        await WaitAsync(SettleSeconds + (_hasDelay ? 60 : 0));
        return true;
    }

    public Task<Dictionary<string, string>> ObserveAsync() => Task.FromResult(Observe());

    public Task<List<string>> ListResourcesAsync() =>
        Task.FromResult(
            new[] { Manifest.Topic, Manifest.User, Manifest.Subject, Manifest.Connector }
                .SelectMany(kind => Environment.Kubernetes.Store.List(ResourceKinds.Get(kind).Type, Namespace).Items)
                .Select(live => live.Key.Name)
                .ToList()
        );

    public void Dispose()
    {
        foreach (var repository in _repositories)
            repository.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private string Render(Manifest manifest) =>
        manifest.ToYaml(Namespace, _hasDelay ? Servers : Servers.Replace(DelayLine, "", StringComparison.Ordinal));

    private async Task RunAsync()
    {
        var latency = new FaultRates { Latency = 0.3, MaxLatency = TimeSpan.FromSeconds(0.3) };
        Environment.KubernetesFaults.Rates = latency with { WatchLag = 0.02, MaxWatchLag = TimeSpan.FromSeconds(2) };
        Environment.KafkaFaults.Rates = latency;
        Environment.EventLog.Faults = new BusFaults
        {
            Delay = 0.2,
            Duplicate = 0.1,
            MaxDelay = TimeSpan.FromSeconds(2),
        };
        await RecreateStatusAsync();
        using var shutdown = new CancellationTokenSource();
        Task[] running =
        [
            Environment.Nodes.RunAsync(shutdown.Token),
            _worker.RunAsync(shutdown.Token),
            _reconciler.RunAsync(shutdown.Token),
        ];
        await History.RunAsync(pushes: _random.Next(6, 13));
        shutdown.Cancel();
        await Task.WhenAll(running.Concat(_outages));
    }

    /// <summary>Interrupts the event topic. The spool matters only then, so half of the outages lose it.</summary>
    private async Task InterruptEventTopicAsync()
    {
        var seconds = _random.Next(1, MaxOutageSeconds);
        var outage = _spool.InterruptAsync(TimeSpan.FromSeconds(seconds));
        if (_random.Next(2) == 0)
        {
            await WaitAsync(seconds * 0.9);
            await History.CauseAsync(Incident.LoseSpool);
        }

        await outage;
    }

    private async Task RecreateStatusAsync()
    {
        var key = RepositoryConfigMap.KeyIn("gitopskafka");
        var configMap = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "ConfigMap",
            ["metadata"] = new JsonObject
            {
                ["name"] = key.Name,
                ["namespace"] = key.Namespace,
                ["labels"] = new JsonObject { [MetadataKeys.Cluster] = RepositoryConfigMap.ClusterLabel },
            },
        };
        await Environment.Kubernetes.DeleteAsync(key, null, default);
        await Environment.Kubernetes.ApplyAsync(
            KubeObject.Of(key.Type, configMap),
            new ApplyOptions("kubectl"),
            default
        );
    }

    /// <summary>A defect that the product accepts would make the history meaningless.</summary>
    private void CheckValidity(Revision revision)
    {
        var source = revision.Commit.Source.Name;
        var commit = _repositories.Single(other => other.Sources.Contains(source)).CommitOf(revision.Commit.Sha);
        if (revision.IsValid != commit.Snapshot.IsValidFor(source))
            History.Fail($"{source} has the wrong result for #{commit.Number}: [{string.Join("; ", revision.Errors)}]");
    }

    /// <summary>
    /// Identifies a topic by its ID, a user by its password, and a subject by its version, which a registry does not
    /// reuse. A user without its ACL counts as deleted. <see cref="DeletionProbe"/> reveals a recreated connector.
    /// </summary>
    [SuppressMessage("Usage", "VSTHRD002", Justification = "The simulated servers return completed tasks.")]
    private Dictionary<string, string> Observe()
    {
        var kafka = Environment.Kafka.Cluster(Cluster);
        var registry = Environment.Kafka.ForRegistry(Registry).DescribeAsync([], default).GetAwaiter().GetResult();
        var connectors = Environment.Connects.Group(Connect).DescribeConnectorsAsync(default).GetAwaiter().GetResult();
        var existing = new Dictionary<string, string>();
        foreach (var (kind, name, _) in Manifests)
        {
            var identity = kind switch
            {
                Manifest.Topic => kafka.Topics.Find(name)?.Id.ToString(),
                Manifest.User when kafka.Users.View(name).Values.Any(user => user.Acls.Count > 0) =>
                    kafka.Users.PasswordOf(name),
                Manifest.Subject when registry.Subjects.TryGetValue(name, out var version) => $"{version}",
                Manifest.Connector when connectors.ContainsKey(name) => name,
                _ => null,
            };
            if (identity is not null)
                existing[name] = identity;
        }

        return existing;
    }

    private Random Fork() => SimulationEnvironment.ForkRandom(_random);
}
