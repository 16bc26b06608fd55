using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Histories;
using GitOpsKafka.Tests.Support.Pushes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Connectors;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.ExternalServices;
using GitOpsKafka.Worker.Topics;
using GitOpsKafka.Worker.Users;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>
/// Assembles a reconciler that reads real repositories, and a worker with the loops that can delete something. Services
/// are registered as factories, because the container compiles an instance on the thread pool at its second use.
/// </summary>
internal sealed class PushProcesses(SimulationEnvironment environment, SimulatedSpool spool, Random random)
{
    private TrackedSources? _sources;

    public required string PlatformRepository { get; init; }

    public required string TeamRepository { get; init; }

    public required string CacheDirectory { get; init; }

    public required bool HasLeaderElection { get; init; }

    /// <summary>Receives each head that the reconciler has read.</summary>
    public required Action<Revision> OnRead { get; init; }

    /// <summary>Called before and after each destructive call to a server.</summary>
    public required Action OnDeletion { get; init; }

    public void NotifyPush()
    {
        foreach (var source in _sources?.All ?? [])
            source.Trigger.Signal();
    }

    public async Task RunWorkerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        await using var provider = CreateCommonServices(incarnation, "worker", environment.EventLog)
            .AddSingleton(_ => new WorkerName("worker-0"))
            .AddChangeHandling()
            .AddSingleton(services => new ProgressDeadlineFactory(
                environment.Clock,
                services.GetRequiredService<WatchCaches>(),
                SimulationEnvironment.ForkRandom(random)
            ))
            .BuildServiceProvider();
        await provider.GetRequiredService<DeletionCheck>().StartAsync(cancellationToken);
        var pump = new SimulatedEventPump(
            environment.EventLog,
            environment.Clock,
            environment.Trace,
            signalsSuperseded: true,
            provider.GetRequiredService<ChangeHandler>().HandleAsync,
            provider.GetRequiredService<BlockReporter>().ReportAsync
        );
        environment.Recorder.Pump = pump;
        await SimulatedProcesses.RunLoopsAsync(
            cancellationToken,
            provider.GetRequiredService<WatchCaches>().RunAsync,
            provider.RunLoopAsync<ClusterStatusLoop>,
            provider.RunLoopAsync<MissingParentLoop>,
            provider.RunLoopAsync<DelayLoop>,
            provider.RunLoopAsync<ObserveModeLoop>,
            provider.RunLoopAsync<TopicRemovalLoop>,
            provider.RunLoopAsync<UserRemovalLoop>,
            provider.RunLoopAsync<UserSecretLoop>,
            provider.RunLoopAsync<ConnectorRemovalLoop>,
            provider.RunLoopAsync<ExternalRegistryLoop>,
            provider.RunLoopAsync<ExternalConnectLoop>,
            provider.RunLoopAsync<RejectionRetryLoop>,
            pump.RunAsync
        );
    }

    public async Task RunReconcilerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Git:Url"] = PlatformRepository,
            // After the loss of the status and the cache, only a named branch may be force-pushed.
            ["Git:Branch"] = "main",
            ["Git:Name"] = Snapshot.PlatformSource,
            ["Git:Path"] = Snapshot.PlatformSource,
            ["Git:PollInterval"] = "00:00:30",
            ["Git:CacheDirectory"] = CacheDirectory,
        };
        // With a fixed identity, a restarted process takes over its Lease. Frequent renewals would only cost time.
        var election = new LeaderElectionOptions
        {
            Enabled = HasLeaderElection,
            Namespace = "gitopskafka",
            Identity = "reconciler-0",
            LeaseDuration = TimeSpan.FromMinutes(10),
        };
        await using var provider = CreateCommonServices(incarnation, "reconciler", spool)
            .AddReconciler(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .AddSingleton<IDesiredSource>(services => Block(services.GetRequiredService<GitDesiredSource>()))
            .AddSingleton(_ => Options.Create(election))
            .AddSingleton<IHostApplicationLifetime, ApplicationLifetime>()
            .AddSingleton<LeaderElection>()
            .AddSingleton<Leadership>()
            .BuildServiceProvider();
        _sources = provider.GetRequiredService<TrackedSources>();
        await SimulatedProcesses.RunLoopsAsync(
            cancellationToken,
            provider.GetRequiredService<WatchCaches>().RunAsync,
            token => provider.GetRequiredService<Leadership>().RunAsync(LeadAsync, token)
        );

        Task LeadAsync(CancellationToken leaderToken) =>
            SimulatedProcesses.RunLoopsAsync(
                leaderToken,
                provider.GetRequiredService<ReconcileLoop>().RunAsync,
                provider.GetRequiredService<OwnRepositoryReporter>().RunAsync,
                token => TrackTeamSourceAsync(provider, token)
            );
    }

    /// <summary>Tracks the GitSource once it exists, with a repository on the disk in place of its URL.</summary>
    private async Task TrackTeamSourceAsync(IServiceProvider provider, CancellationToken cancellationToken)
    {
        var caches = provider.GetRequiredService<WatchCaches>();
        await caches.WaitForSyncAsync(cancellationToken);
        var cache = caches.Of(ResourceKinds.Sources);
        while (cache.Snapshot.IsEmpty)
            await cache.WaitForChangeAsync(cache.Version, cancellationToken);
        var live = cache.Snapshot.Values.Single();
        var shared = provider.GetRequiredService<IOptions<GitSourceOptions>>().Value;
        var options = SourceSettings.ToGitOptions(ResourceJson.Read<GitSource>(live.Json), shared);
        options.Url = TeamRepository;
        var sequence = new RevisionSequence();
        using var repository = new GitDesiredSource(
            Options.Create(options),
            SourceSettings.CreateReading(shared.Namespace, caches),
            sequence,
            environment.Clock,
            provider.GetRequiredService<ILogger<GitDesiredSource>>()
        );
        await provider
            .GetRequiredService<GitSourceRunner>()
            .ReconcileAsync(live, Block(repository), sequence, cancellationToken);
    }

    private BlockingSource Block(IDesiredSource source) =>
        new(source, environment.Clock, SimulationEnvironment.ForkRandom(random), OnRead);

    private IServiceCollection CreateCommonServices(
        ProcessIncarnation incarnation,
        string process,
        IEventPublisher publisher
    )
    {
        var logs = new TraceLoggerFactory(environment.Trace, process);
        var kubernetes = new FaultyKubernetes(environment.Kubernetes, environment.KubernetesFaults, incarnation);
        var kafka = DeletionProbe.Wrap<IKafkaAdminProvider>(environment.Kafka, OnDeletion);
        var cacheRandom = SimulationEnvironment.ForkRandom(random);
        return new ServiceCollection()
            .AddMetrics()
            .AddSingleton<TimeProvider>(_ => environment.Clock)
            .AddSingleton<ILoggerFactory>(_ => logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton<IKubernetesApi>(_ => kubernetes)
            .AddSingleton<IKafkaAdminProvider>(_ => new FaultyKafka(kafka, environment.KafkaFaults, incarnation))
            .AddSingleton<IEventPublisher>(_ => new FaultyPublisher(publisher, environment.BusFaults, incarnation))
            .AddSingleton(_ => DeletionProbe.Wrap<IConnectApiProvider>(environment.Connects, OnDeletion))
            .AddSingleton<IBackupApi>(_ => environment.Backups)
            .AddSingleton(_ => new WatchCaches(WatchScope.All(null), kubernetes, environment.Clock, cacheRandom, logs));
    }
}
