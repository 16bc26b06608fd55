using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Worker;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Simulation.Policies;

/// <summary>
/// Two workers receive the commits of four sources, and the rest of a storage budget fits one of their topics. Watches
/// lag, and a worker can crash while it holds the lock. No planner or webhook stops a change earlier.
/// </summary>
internal sealed class BudgetRace
{
    private static readonly string[] Racers = ["shop.carts", "web.visits", "web.clicks", "shop.orders"];
    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

    private static readonly string ClusterYaml =
        new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty).ToYaml()
        + """
              tenants: [{namespaces: [shop], topicPrefixes: [shop.]}, {namespaces: [web], topicPrefixes: [web.]}]
              policies: [{name: disks, topics: {storageBudget: 5Gi}}]

            """;

    private readonly Random _random;
    private readonly SimulationEnvironment _environment;
    private readonly LockDefect _defect;
    private readonly List<(int Worker, PlatformEvent.ChangeRequested Request)> _requests = [];

    /// <summary>The write under the lock after which the first holder crashes; null for no crash.</summary>
    private string? _crashPoint;
    private DateTimeOffset _grownAt = DateTimeOffset.MaxValue;

    public BudgetRace(int seed, LockDefect defect = LockDefect.None)
    {
        _random = new Random(seed);
        _environment = new SimulationEnvironment(Fork());
        _defect = defect;
    }

    /// <summary>The competing topics that have a resource in the end.</summary>
    public List<string> Applied { get; } = [];

    /// <summary>The competing topics that exist in Kafka in the end.</summary>
    public List<string> Created { get; } = [];

    /// <summary>The competing topics whose change failed with the reason PolicyViolated.</summary>
    public HashSet<string> Denied { get; } = [];

    /// <summary>Replaces the race: a topic is requested right after the resource of another one is deleted.</summary>
    public bool DeletesFirstRacer { get; init; }

    /// <summary>The time between that deletion and the next request.</summary>
    public int PauseSeconds { get; init; } = 1;

    /// <summary>How long after that request the topics are listed as small; 0 to list none.</summary>
    public int GrowthSeconds { get; init; }

    public bool HasCrashed { get; private set; }

    /// <param name="crashPoint">The kind of the object after whose write a holder crashes; null for no crash.</param>
    public BudgetRace Run(string? crashPoint)
    {
        new SimulationLoop(_environment.Clock).Run(() => RunAsync(crashPoint));
        Assert.Empty(_environment.Recorder.Violations);
        var kafka = _environment.Kafka.Cluster(Cluster);
        var resources = _environment.Kubernetes.Store.List(ResourceKinds.Topics, null).Items;
        Applied.AddRange(resources.Select(live => live.Key.Name).Intersect(Racers));
        Created.AddRange(Racers.Where(name => kafka.Topics.Find(name) is not null));
        Denied.UnionWith(FailedWith("PolicyViolated"));
        return this;
    }

    private async Task RunAsync(string? crashPoint)
    {
        using var shutdown = new CancellationTokenSource();
        Task[] running =
        [
            _environment.Nodes.RunAsync(shutdown.Token),
            .. Enumerable
                .Range(0, 2)
                .Select(worker =>
                    new ProcessSupervisor($"worker-{worker}", _environment, Fork(), (incarnation, token) =>
                        RunWorkerAsync(worker, incarnation, token)
                    ).RunAsync(shutdown.Token)
                ),
        ];
        Request(worker: 0, ClusterYaml);
        await WaitAsync(60);
        Request(worker: 1, Topic("streaming.prices"));
        await WaitAsync(10);

        await (DeletesFirstRacer ? ReplaceAsync() : RaceAsync(crashPoint));
        shutdown.Cancel();
        await Task.WhenAll(running);
    }

    private async Task ReplaceAsync()
    {
        Request(worker: 0, Topic("shop.carts"));
        await WaitAsync(10);
        var topics = _environment.Kubernetes.Store.List(ResourceKinds.Topics, null).Items;
        var carts = topics.Single(live => live.Key.Name == "shop.carts");
        await _environment.Kubernetes.DeleteAsync(carts.Key, carts.Uid, default);
        await WaitAsync(PauseSeconds);
        Request(worker: 1, Topic("shop.orders"));
        _grownAt = _environment.Clock.GetUtcNow().AddSeconds(GrowthSeconds);
        await WaitAsync(20 + GrowthSeconds);
    }

    private TopicView HideGrowth(TopicView view)
    {
        var small = view.Config.SetItem("retention.bytes", "1048576").SetItem("segment.bytes", "1048576");
        return _environment.Clock.GetUtcNow() < _grownAt ? view with { Config = small } : view;
    }

    private async Task RaceAsync(string? crashPoint)
    {
        _crashPoint = crashPoint;
        _environment.KubernetesFaults.Rates = new FaultRates
        {
            Latency = 0.5,
            MaxLatency = TimeSpan.FromSeconds(0.3),
            WatchLag = 0.7,
            MaxWatchLag = TimeSpan.FromSeconds(_random.Next(2) == 0 ? 5 : 90),
        };
        foreach (var (index, name) in Racers.Index())
        {
            Request(index % 2, Topic(name));
            await WaitAsync(_random.Next(3) * _random.NextDouble());
        }

        await WaitAsync(100);
        _environment.KubernetesFaults.Rates = FaultRates.None;
        await WaitAsync(150);

        // The reconciler would repeat a change that has waited too long for the lock.
        var expired = FailedWith("StorageBudgetBusy").ToList();
        _requests.AddRange(_requests.FindAll(entry => expired.Contains(entry.Request.Resource.Name)));
        await WaitAsync(150);
    }

    /// <summary>Runs one incarnation. As after an uncommitted offset, it receives all of its requests again.</summary>
    private async Task RunWorkerAsync(int worker, ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var logs = new TraceLoggerFactory(_environment.Trace, incarnation.Name);
        var faulty = new FaultyKubernetes(_environment.Kubernetes, _environment.KubernetesFaults, incarnation);
        var kubernetes = new LockTampering(faulty, _defect, worker, kind => MaybeCrash(kind, incarnation));
        var caches = new WatchCaches(WatchScope.All(null), faulty, _environment.Clock, Fork(), logs);
        var deadlines = new ProgressDeadlineFactory(_environment.Clock, caches, Fork());
        await using var provider = new ServiceCollection()
            .AddMetrics()
            .AddSingleton<TimeProvider>(_ => _environment.Clock)
            .AddSingleton<ILoggerFactory>(_ => logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton<IKubernetesApi>(_ => kubernetes)
            .AddSingleton<IKafkaAdminProvider>(_ => new LaggingListings(
                new FaultyKafka(_environment.Kafka, _environment.KafkaFaults, incarnation),
                GrowthSeconds > 0 ? HideGrowth : null
            ))
            .AddSingleton<IEventPublisher>(_ => new FaultyPublisher(
                _environment.EventLog,
                _environment.BusFaults,
                incarnation
            ))
            .AddSingleton<IConnectApiProvider>(_ => _environment.Connects)
            .AddSingleton<IBackupApi>(_ => _environment.Backups)
            .AddSingleton(_ => caches)
            .AddSingleton(_ => new WorkerName($"worker-{worker}"))
            .AddChangeHandling()
            .AddSingleton(_ => deadlines)
            .BuildServiceProvider();
        var handler = provider.GetRequiredService<ChangeHandler>();
        List<Task> running = [caches.RunAsync(cancellationToken)];
        for (var next = 0; !cancellationToken.IsCancellationRequested; await WaitAsync(0.2))
        {
            for (; next < _requests.Count; next++)
            {
                if (_requests[next].Worker == worker)
                    running.Add(handler.HandleAsync(_requests[next].Request, 1, default, cancellationToken));
            }

            if (running.Find(task => task.IsFaulted) is { } failed)
                await failed;
        }

        await Task.WhenAll(running);
    }

    private IEnumerable<string> FailedWith(string reason) =>
        _environment
            .EventLog.Records.Select(record => record.Event)
            .OfType<PlatformEvent.ChangeFailed>()
            .Where(failed => failed.Reason == reason)
            .Select(failed => failed.Resource.Name);

    private void MaybeCrash(string writtenKind, ProcessIncarnation incarnation)
    {
        if (writtenKind != _crashPoint)
            return;
        _crashPoint = null;
        HasCrashed = true;
        incarnation.Crash();
    }

    private void Request(int worker, string manifest)
    {
        var desired = Assert.Single(
            ManifestParser.Parse("team.yaml", Encoding.UTF8.GetBytes(manifest), ManifestLimits.Default).Resources
        );
        var commit = new Commit(
            ResourceKey.Of("GitSource", "gitopskafka", $"team-{_requests.Count}"),
            InMemoryRepository.Url,
            "main",
            $"{_requests.Count:x40}",
            "Ada <ada@example.com>",
            "Ada <ada@example.com>",
            $"Add {desired.Key.Name}",
            _environment.Clock.GetUtcNow(),
            1
        );
        var cause = CauseData.Of(new Cause.FromCommit(commit));
        var id = $"change-{_requests.Count}";
        _requests.Add((worker, new(id, id, ChangeOperation.Create, desired.Key, cause, [], [], desired.Manifest.Json)));
    }

    /// <summary>Returns a topic that reserves 2 GiB. Its name starts with its namespace.</summary>
    private static string Topic(string name) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: {{name}}, namespace: {{name.Split('.')[0]}} }
            spec:
              clusterRef: {name: orders, namespace: streaming}
              partitions: 1
              replicationFactor: 1
              config: {retention.bytes: 1073741824}

            """;

    private Task WaitAsync(double seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _environment.Clock);

    private Random Fork() => SimulationEnvironment.ForkRandom(_random);
}
