using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Cli.Simulation.Time;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Reconciler.EventClusters;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Generated.Platform;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Time;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Quorums;
using GitOpsKafka.Worker.EventClusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Simulation.EventClusters;

/// <summary>
/// A reconciler and two workers on an empty simulated cluster, with the managed event cluster. A third worker consumes
/// the event topic and never competes for the Lease, so that a test can kill the holder without stopping the consumer.
/// </summary>
internal sealed class ManagedInstallation
{
    private const string Consumer = "worker-consumer";

    private readonly SimulationEnvironment _environment = new(new Random(1));
    private readonly Dictionary<string, ProcessIncarnation> _processes = [];
    private readonly WakeUpSignal _hook;
    private ImmutableSortedDictionary<string, string> _files = ImmutableSortedDictionary<string, string>.Empty;
    private int _commits;

    public ManagedInstallation()
    {
        Cluster = new EventCluster(new EventClusterOptions { Namespace = "gitopskafka" }.ToSettings(new BusOptions()));
        Spools = new SpooledEvents(_environment, Cluster);
        _hook = new WakeUpSignal(_environment.Clock);
    }

    public EventCluster Cluster { get; }

    public SpooledEvents Spools { get; }

    public ResourceKey ClusterKey => Cluster.Defaults[0].Key;

    public SimulatedNodes Nodes => _environment.Nodes;

    public string Head => _environment.Repository.Head;

    public int UnavailableWrites => _environment.Kafka.UnavailableWrites;

    /// <summary>The time for which the reconciler's broker does not know a new topic.</summary>
    public TimeSpan MetadataLag { get; set; }

    /// <summary>The number of ready nodes of the event cluster.</summary>
    public int ReadyPods => Pods.Count(pod => pod.IsConditionTrue("Ready") && !pod.IsTerminating);

    private ImmutableArray<KubeObject> Pods =>
        _environment.Kubernetes.Store.List(ResourceType.Pods, Cluster.Namespace).Items;

    /// <summary>Commits a file and triggers the reconciler. A null text deletes the file.</summary>
    /// <param name="isAnnounced">Whether a Git webhook announces the commit.</param>
    public void Push(string file, string? text, bool isAnnounced = true)
    {
        _files = text is null ? _files.Remove(file) : _files.SetItem(file, text);
        _environment.Repository.Push(new Push($"Write {file}", _files, ++_commits));
        Assert.Empty(_environment.Repository.RevisionOf(Head).Errors);
        if (isAnnounced)
            _hook.Signal();
    }

    /// <summary>Runs the processes until the scenario completes.</summary>
    public void Run(Func<Task> scenario) =>
        new SimulationLoop(_environment.Clock).Run(async () =>
        {
            using var shutdown = new CancellationTokenSource();
            Task[] running =
            [
                _environment.Nodes.RunAsync(shutdown.Token),
                Spools.RunAsync(shutdown.Token),
                RunProcessAsync("reconciler", RunReconcilerAsync, shutdown.Token),
                RunProcessAsync("worker-0", RunWorkerAsync, shutdown.Token),
                RunProcessAsync("worker-1", RunWorkerAsync, shutdown.Token),
                RunProcessAsync(Consumer, RunWorkerAsync, shutdown.Token),
            ];
            try
            {
                await scenario();
            }
            finally
            {
                shutdown.Cancel();
                await Task.WhenAll(running);
            }
        });

    /// <summary>Returns whether a ConfigMap with the configuration of a node contains a line.</summary>
    public bool IsConfigured(string line) =>
        _environment
            .Kubernetes.Store.List(ResourceType.ConfigMaps, Cluster.Namespace)
            .Items.Any(found => found.Json.GetRawText().Contains($"{line}\\n", StringComparison.Ordinal));

    /// <summary>Kills a worker for good. It cannot release its Lease.</summary>
    public void KillWorker(string name) => _processes[name].Crash();

    public async Task DeletePodsAsync()
    {
        foreach (var pod in Pods)
            await _environment.Kubernetes.DeleteAsync(pod.Key, null, CancellationToken.None);
    }

    public KubeObject? Find(ResourceKey key) => _environment.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key))?.Object;

    public Task ApproveAsync(ResourceKey key) => SimulatedApprover.ApproveAsync(_environment.Kubernetes, key);

    public bool IsReady(ResourceKey key) =>
        Find(key) is { } live && live.IsConditionTrue("Ready") && !live.IsConditionTrue("Reconciling");

    public List<TEvent> EventsAbout<TEvent>(ResourceKey key)
        where TEvent : PlatformEvent => [.. Spools.Published.OfType<TEvent>().Where(data => data.About == key)];

    public Task WaitUntilReadyAsync(ResourceKey key, TimeSpan? timeout = null) =>
        WaitUntilAsync(() => IsReady(key), $"{key} to be ready", timeout);

    public async Task WaitUntilAsync(Func<bool> condition, string description, TimeSpan? timeout = null)
    {
        var deadline = _environment.Clock.Elapsed + (timeout ?? TimeSpan.FromMinutes(5));
        while (!condition())
        {
            if (_environment.Clock.Elapsed > deadline)
                Assert.Fail(
                    $"Timed out waiting for {description}:\n{string.Join('\n', _environment.Trace.Lines.TakeLast(60))}"
                );
            await Task.Delay(TimeSpan.FromSeconds(1), _environment.Clock);
        }
    }

    /// <summary>Waits until any automatic follow-up has happened.</summary>
    public Task SettleAsync() => Task.Delay(TimeSpan.FromMinutes(2), _environment.Clock);

    private async Task RunProcessAsync(
        string name,
        Func<string, IServiceCollection, CancellationToken, Task> run,
        CancellationToken cancellationToken
    )
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var incarnation = new ProcessIncarnation(name, _ => stop.Cancel());
        _processes[name] = incarnation;
        try
        {
            await run(name, CreateServices(name, incarnation), stop.Token);
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            // A process that was killed or stopped may throw anything.
        }
    }

    private IServiceCollection CreateServices(string name, ProcessIncarnation incarnation)
    {
        var logs = new TraceLoggerFactory(_environment.Trace, name);
        var kubernetes = new FaultyKubernetes(_environment.Kubernetes, _environment.KubernetesFaults, incarnation);
        var kafka =
            name == "reconciler"
                ? new LaggingKafka(_environment, MetadataLag)
                : (IKafkaAdminProvider)_environment.Kafka;
        return new ServiceCollection()
            .AddMetrics()
            .AddSingleton<TimeProvider>(_environment.Clock)
            .AddSingleton<ILoggerFactory>(logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton<IKubernetesApi>(kubernetes)
            .AddSingleton<IKafkaAdminProvider>(new FaultyKafka(kafka, _environment.KafkaFaults, incarnation))
            .AddSingleton<IEventPublisher>(new FaultyPublisher(Spools.For(name), _environment.BusFaults, incarnation))
            .AddSingleton<IConnectApiProvider>(_environment.Connects)
            .AddSingleton(new WatchCaches(WatchScope.All(null), kubernetes, _environment.Clock, new Random(2), logs))
            .AddSingleton(Cluster);
    }

    private async Task RunWorkerAsync(string name, IServiceCollection services, CancellationToken cancellationToken)
    {
        var leases = new LeaderElectionOptions
        {
            Enabled = true,
            Namespace = Cluster.Namespace,
            Identity = name,
        };
        await using var provider = services
            .AddSingleton(new WorkerName(name))
            .AddSingleton(Options.Create(leases))
            .AddSingleton<LeaderElection>()
            .AddChangeHandling()
            .AddEventClusterManager()
            .BuildServiceProvider();
        var handler = provider.GetRequiredService<ChangeHandler>();
        var pump = new SimulatedEventPump(
            _environment.EventLog,
            _environment.Clock,
            _environment.Trace,
            signalsSuperseded: true,
            (request, attempt, superseded, stopping) =>
                RequestQueue.Carries(request, Cluster)
                    ? Task.CompletedTask
                    : handler.HandleAsync(request, attempt, superseded, stopping),
            (_, _, _) => Task.CompletedTask
        );
        if (name != Consumer)
            provider.GetRequiredService<WorkerAssignment>().Update([], partitionCount: 12);
        await Loops.RunAsync(
            cancellationToken,
            provider.GetRequiredService<WatchCaches>().RunAsync,
            provider.RunLoopAsync<ClusterStatusLoop>,
            provider.RunLoopAsync<HealthLoop>,
            provider.RunLoopAsync<QuorumLoop>,
            name == Consumer ? pump.RunAsync : provider.GetRequiredService<EventClusterManager>().RunAsync
        );
    }

    private async Task RunReconcilerAsync(string name, IServiceCollection services, CancellationToken cancellationToken)
    {
        var sequence = new RevisionSequence();
        var dependencies = new DependencyStates();
        await using var provider = services
            .AddSingleton(PlanPolicy.Default with { SystemResources = Cluster })
            .AddSingleton(LoopIntervals.Default)
            .AddSingleton(sequence)
            .AddSingleton<IDesiredSource>(new RepositorySource(_environment.Repository, sequence))
            .AddSingleton(_hook)
            .AddSingleton(dependencies)
            .AddSingleton<DependencyMonitor>()
            .AddSingleton(new RequestLog(_environment.Clock, TimeSpan.FromMinutes(5), dependencies))
            .AddSingleton<TrackedSources>()
            .AddSingleton<RevisionTracker>()
            .AddSingleton<OtherSourcesObserver>()
            .AddSingleton<LoopSupervisor>()
            .AddSingleton<PassLoop>()
            .AddKindObservers()
            .AddSingleton<ServerViews>()
            .AddSingleton<GitOpsKafka.Reconciler.Loop.Reconciler>()
            .AddSingleton<ReconcileLoop>()
            .AddSingleton<RequestQueueStore>()
            .AddSingleton<EventClusterOutbox>()
            .BuildServiceProvider();
        await Loops.RunAsync(
            cancellationToken,
            provider.GetRequiredService<WatchCaches>().RunAsync,
            provider.GetRequiredService<ReconcileLoop>().RunAsync,
            provider.GetRequiredService<EventClusterOutbox>().RunAsync
        );
    }
}
