using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers;
using GitOpsKafka.Controllers.Backups;
using GitOpsKafka.Controllers.Clusters;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Quorums;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Teardowns;
using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.Deletions;
using GitOpsKafka.Controllers.ExternalServices;
using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Controllers.Users;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Simulation.Faults;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Simulation.Histories;

/// <summary>
/// Assembles the real components of a process on top of the simulated platform and runs them for one incarnation.
/// </summary>
internal sealed class SimulatedProcesses(SimulationEnvironment environment, Random random, InjectedBug bug)
{
    /// <summary>Triggers the reconciler's loop as a Git webhook does. Null until the reconciler has started.</summary>
    public WakeUpSignal? Hook { get; private set; }

    /// <summary>
    /// Set in outage histories, which have resources of every kind. The processes then reach Kafka, Connect and
    /// registries through it, and the worker also runs the loops of users and connectors.
    /// </summary>
    public Outage? Outage { get; init; }

    public async Task RunWorkerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var (services, caches) = CreateCommonServices(incarnation, "worker");
        await using var provider = services
            .AddSingleton(new WorkerName("worker-0"))
            .AddChangeHandling()
            .AddSingleton(
                new ProgressDeadlineFactory(environment.Clock, caches, SimulationEnvironment.ForkRandom(random))
            )
            .AddSingleton<ClusterIdCache>()
            .AddSingleton<ClusterStatusLoop>()
            .AddSingleton<QuorumLoop>()
            .AddSingleton<TeardownReporter>()
            .AddSingleton<TeardownLoop>()
            .AddSingleton<ThrottleLoop>()
            .AddSingleton<UserRemovalLoop>()
            .AddSingleton<UserSecretLoop>()
            .AddSingleton<ConnectLoop>()
            .AddSingleton<ConnectorRemovalLoop>()
            .AddMetrics()
            .AddHealthChecking(new ConfigurationBuilder().Build().GetSection(HealthOptions.Section))
            .BuildServiceProvider();
        var handler = provider.GetRequiredService<ChangeHandler>();
        var pump = new SimulatedEventPump(
            environment.EventLog,
            environment.Clock,
            environment.Trace,
            bug != InjectedBug.NoSequenceCheck,
            async (request, attempt, supersededToken, stoppingToken) =>
            {
                while (request.Resource.Kind == environment.LateKind)
                    await Task.Delay(TimeSpan.FromSeconds(1), environment.Clock, stoppingToken);
                await handler.HandleAsync(request, attempt, supersededToken, stoppingToken);
            },
            provider.GetRequiredService<BlockReporter>().ReportAsync
        )
        {
            Slots = Outage is null ? null : new PumpSlots(new PumpOptions().Concurrency),
        };
        environment.Recorder.Pump = pump;
        List<Func<CancellationToken, Task>> loops =
        [
            caches.RunAsync,
            provider.GetRequiredService<ClusterStatusLoop>().RunAsync,
            provider.GetRequiredService<MissingParentLoop>().RunAsync,
            provider.GetRequiredService<DelayLoop>().RunAsync,
            provider.GetRequiredService<TeardownLoop>().RunAsync,
            provider.GetRequiredService<HealthLoop>().RunAsync,
            provider.GetRequiredService<ClusterOutageLoop>().RunAsync,
            provider.GetRequiredService<QuorumLoop>().RunAsync,
            provider.GetRequiredService<ThrottleLoop>().RunAsync,
            pump.RunAsync,
        ];
        if (Outage is not null || environment.MonitorsBackups)
        {
            loops.Add(provider.GetRequiredService<UserRemovalLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<KarapaceStatusLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<SchemaMonitor>().RunAsync);
            loops.Add(provider.GetRequiredService<ConnectLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<ConnectorRemovalLoop>().RunAsync);
        }

        if (environment.MonitorsBackups)
        {
            loops.Add(provider.GetRequiredService<BackupLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<TopicRemovalLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<UserSecretLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<ExternalRegistryLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<ExternalConnectLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<RegistryScanLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<ConnectScanLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<SubjectRetryLoop>().RunAsync);
            loops.Add(provider.GetRequiredService<ConnectorRetryLoop>().RunAsync);
        }

        await RunLoopsAsync(cancellationToken, [.. loops]);
    }

    public async Task RunReconcilerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var (services, caches) = CreateCommonServices(incarnation, "reconciler");
        var sequence = new RevisionSequence();
        var dependencies = new DependencyStates();
        await using var provider = services
            .AddSingleton(PlanPolicy.Default)
            .AddSingleton(LoopIntervals.Default)
            .AddSingleton(sequence)
            .AddSingleton<IDesiredSource>(new RepositorySource(environment.Repository, sequence))
            .AddSingleton(Hook = new WakeUpSignal(environment.Clock))
            .AddSingleton(dependencies)
            .AddSingleton<DependencyMonitor>()
            .AddSingleton(new RequestLog(environment.Clock, TimeSpan.FromMinutes(5), dependencies))
            .AddSingleton<TrackedSources>()
            .AddSingleton<RevisionTracker>()
            .AddSingleton<CachedObserver>()
            .AddMetrics()
            .AddSingleton<LoopSupervisor>()
            .AddSingleton<PassLoop>()
            .AddKindObservers()
            .AddSingleton<ServerViews>()
            .AddSingleton<GitOpsKafka.Reconciler.Loop.Reconciler>()
            .AddSingleton<ReconcileLoop>()
            .BuildServiceProvider();
        await RunLoopsAsync(cancellationToken, caches.RunAsync, provider.GetRequiredService<ReconcileLoop>().RunAsync);
    }

    /// <summary>
    /// Registers the services that both processes use. The container compiles a service on the thread pool when it is
    /// resolved a second time, so resolve each service only once.
    /// </summary>
    private (IServiceCollection Services, WatchCaches Caches) CreateCommonServices(
        ProcessIncarnation incarnation,
        string process
    )
    {
        var logs = new TraceLoggerFactory(environment.Trace, process);
        var kubernetes = WithInjectedBug(
            new FaultyKubernetes(
                new CheckedKubernetes(environment.Kubernetes, environment.Invariants, environment.Recorder, process),
                environment.KubernetesFaults,
                incarnation
            )
        );
        // Types that no history uses come last, because each cache draws its own random generator and would shift the
        // later ones.
        var caches = new WatchCaches(
            WatchScope.All(null).OrderByDescending(scope => FaultyKubernetes.IsUsedInHistories(scope.Type)),
            kubernetes,
            environment.Clock,
            SimulationEnvironment.ForkRandom(random),
            logs
        );
        var kafka = Outage ?? (IKafkaAdminProvider)new CheckedKafka(environment.Kafka, environment.Invariants, process);
        var services = new ServiceCollection()
            .AddSingleton<TimeProvider>(environment.Clock)
            .AddSingleton<ILoggerFactory>(logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton(kubernetes)
            .AddSingleton(WithInjectedBug(new FaultyKafka(kafka, environment.KafkaFaults, incarnation)))
            .AddSingleton(
                WithInjectedBug(new FaultyPublisher(environment.Bus.For(process), environment.BusFaults, incarnation))
            )
            .AddSingleton(Outage ?? (IConnectApiProvider)environment.Connects)
            .AddSingleton<IBackupApi>(environment.Backups)
            .AddSingleton(caches);
        return (services, caches);
    }

    private IKubernetesApi WithInjectedBug(IKubernetesApi api) =>
        bug == InjectedBug.NoSequenceCheck ? new SequenceHidingKubernetes(api) : api;

    private IKafkaAdminProvider WithInjectedBug(IKafkaAdminProvider kafka) =>
        bug == InjectedBug.AlwaysHealthy ? new AlwaysHealthyKafka(kafka) : kafka;

    private IEventPublisher WithInjectedBug(IEventPublisher publisher) =>
        bug == InjectedBug.LostOutcome ? new LossyPublisher(publisher) : publisher;

    /// <summary>Runs the loops concurrently and stops all of them when one ends, as the host does.</summary>
    public static async Task RunLoopsAsync(
        CancellationToken cancellationToken,
        params Func<CancellationToken, Task>[] loops
    )
    {
        using var shutdown = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAll(
            loops.Select(async loop =>
            {
                try
                {
                    await loop(shutdown.Token);
                }
                finally
                {
                    shutdown.Cancel();
                }
            })
        );
    }
}
