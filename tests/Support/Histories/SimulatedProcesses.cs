using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using GitOpsKafka.Tests.Support.Faults;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Backups;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Quorums;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Teardowns;
using GitOpsKafka.Worker.Connectors;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.ExternalServices;
using GitOpsKafka.Worker.Karapace;
using GitOpsKafka.Worker.Migrations.Connectors;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Runner;
using GitOpsKafka.Worker.Runner.Applying;
using GitOpsKafka.Worker.Runner.Reporting;
using GitOpsKafka.Worker.Runner.Waiting;
using GitOpsKafka.Worker.Scheduling;
using GitOpsKafka.Worker.Schemas;
using GitOpsKafka.Worker.Topics;
using GitOpsKafka.Worker.Undeclared;
using GitOpsKafka.Worker.Users;
using GitOpsKafka.Worker.Users.Rotations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Loop = System.Func<System.Threading.CancellationToken, System.Threading.Tasks.Task>;

namespace GitOpsKafka.Tests.Support.Histories;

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

    /// <summary>Set in generated histories. The processes then run every loop that an installation runs.</summary>
    public IFullInstallation? Installation { get; init; }

    /// <summary>Wraps the ports of each new incarnation. It receives the name of the process.</summary>
    public Func<string, ProcessIncarnation, ProcessPorts, ProcessPorts> DecoratePorts { get; set; } =
        (_, _, ports) => ports;

    public async Task RunWorkerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var (services, caches) = CreateCommonServices(incarnation, "worker");
        services
            .AddSingleton(new WorkerName("worker-0"))
            .AddChangeHandling()
            .AddSingleton(
                new ProgressDeadlineFactory(environment.Clock, caches, SimulationEnvironment.ForkRandom(random))
            );
        Installation?.ReplaceServices(services);
        await using var provider = services.BuildServiceProvider();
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
            OnFailure = failure => Installation?.OnFailure("worker", failure),
        };
        environment.Recorder.Pump = pump;
        await provider.GetRequiredService<DeletionCheck>().StartAsync(cancellationToken);
        var loops = Installation is null ? SelectLoops(provider) : await StartAllAsync(provider, cancellationToken);
        await RunLoopsAsync(cancellationToken, [caches.RunAsync, .. loops, pump.RunAsync]);
    }

    public async Task RunReconcilerAsync(ProcessIncarnation incarnation, CancellationToken cancellationToken)
    {
        var (services, caches) = CreateCommonServices(incarnation, "reconciler");
        var settings = new Dictionary<string, string?>
        {
            ["Git:Url"] = InMemoryRepository.Url,
            ["Reconciler:Prune"] = $"{environment.Prunes}",
        };
        services
            .AddReconciler(new ConfigurationBuilder().AddInMemoryCollection(settings).Build())
            .AddSingleton<IDesiredSource>(provider => new RepositorySource(
                environment.Repository,
                provider.GetRequiredService<RevisionSequence>()
            ))
            .AddSingleton(Hook = new WakeUpSignal(environment.Clock));
        Installation?.ReplaceServices(services);
        await using var provider = services.BuildServiceProvider();
        var passes = provider.GetRequiredService<ReconcileLoop>();
        if (Installation is null)
        {
            // A deletion that has waited for a final checkpoint needs a confirmation in the status of its source.
            Loop[] reporters = environment.MonitorsBackups
                ? [provider.GetRequiredService<OwnRepositoryReporter>().RunAsync]
                : [];
            await RunLoopsAsync(cancellationToken, [caches.RunAsync, passes.RunAsync, .. reporters]);
            return;
        }

        await RunLoopsAsync(
            cancellationToken,
            caches.RunAsync,
            Supervise(provider, nameof(ReconcileLoop), passes.RunAsync),
            Supervise(
                provider,
                nameof(OwnRepositoryReporter),
                provider.GetRequiredService<OwnRepositoryReporter>().RunAsync
            ),
            Supervise(provider, nameof(SuspensionRecorder), provider.GetRequiredService<SuspensionRecorder>().RunAsync),
            Supervise(provider, nameof(StoredSources), token => Installation.TrackSourcesAsync(provider, token))
        );
    }

    /// <summary>
    /// Starts every hosted service of the worker's modules, and returns their loops. The host would start a loop on the
    /// thread pool. Only the exporters of metrics are missing, on which no change depends.
    /// </summary>
    private static async Task<List<Loop>> StartAllAsync(IServiceProvider provider, CancellationToken cancellationToken)
    {
        var loops = new List<Loop>();
        foreach (var service in provider.GetServices<IHostedService>())
        {
            if (service is BackgroundService)
            {
                var type = service.GetType().GenericTypeArguments.Single();
                var loop = (ControlLoop)provider.GetRequiredService(type);
                var queue = provider.GetRequiredService<WorkQueue>();
                loops.Add(Supervise(provider, loop.Name, token => queue.RunAsync(loop, token)));
            }
            else
            {
                await service.StartAsync(cancellationToken);
            }
        }

        return loops;
    }

    private static Loop Supervise(IServiceProvider provider, string name, Loop loop) =>
        token => provider.GetRequiredService<LoopSupervisor>().RunAsync(name, loop, token);

    /// <summary>Returns only the loops that the scenario needs, because each timer slows a long history down.</summary>
    private List<Loop> SelectLoops(IServiceProvider provider)
    {
        List<Type> types =
        [
            typeof(ClusterStatusLoop),
            typeof(MissingParentLoop),
            typeof(DelayLoop),
            typeof(ObserveModeLoop),
            typeof(TeardownLoop),
            typeof(HealthLoop),
            typeof(ClusterOutageLoop),
            typeof(QuorumLoop),
            typeof(ThrottleLoop),
        ];
        if (Outage is not null || environment.MonitorsBackups)
        {
            types.AddRange(
                typeof(UserRemovalLoop),
                typeof(KarapaceStatusLoop),
                typeof(SchemaMonitor),
                typeof(ConnectLoop),
                typeof(ConnectorRemovalLoop)
            );
        }

        if (environment.MonitorsBackups)
        {
            types.AddRange(
                typeof(BackupLoop),
                typeof(BackupVolumeLoop),
                typeof(TopicRemovalLoop),
                typeof(UserSecretLoop),
                typeof(ExternalRegistryLoop),
                typeof(ExternalConnectLoop),
                typeof(RegistryScanLoop),
                typeof(ConnectScanLoop),
                typeof(OperationLoop),
                typeof(RotationRecordLoop),
                typeof(PostponedRemovals),
                typeof(HandledRequestLoop),
                typeof(RejectionRetryLoop)
            );
        }

        return types.ConvertAll<Loop>(type => token => provider.RunLoopAsync(type, token));
    }

    /// <summary>Registers the services that both processes use.</summary>
    private (IServiceCollection Services, WatchCaches Caches) CreateCommonServices(
        ProcessIncarnation incarnation,
        string process
    )
    {
        var logs = new TraceLoggerFactory(environment.Trace, process)
        {
            OnLoopFailure = failure => Installation?.OnFailure(process, failure),
        };
        var servers = Installation?.Connect(process) ?? ConnectWithChecks(process);
        var ports = DecoratePorts(
            process,
            incarnation,
            servers with
            {
                Kubernetes = WithInjectedBug(
                    new FaultyKubernetes(servers.Kubernetes, environment.KubernetesFaults, incarnation)
                ),
                Kafka = WithInjectedBug(new FaultyKafka(servers.Kafka, environment.KafkaFaults, incarnation)),
                Events = WithInjectedBug(new FaultyPublisher(servers.Events, environment.BusFaults, incarnation)),
            }
        );
        // Types that no history uses come last, because each cache draws its own random generator and would shift the
        // later ones.
        var caches = new WatchCaches(
            WatchScope.All(null).OrderByDescending(scope => FaultyKubernetes.IsUsedInHistories(scope.Type)),
            ports.Kubernetes,
            environment.Clock,
            SimulationEnvironment.ForkRandom(random),
            logs
        );
        var services = new ServiceCollection()
            .AddMetrics()
            .AddSingleton<TimeProvider>(environment.Clock)
            .AddSingleton<ILoggerFactory>(logs)
            .AddSingleton(typeof(ILogger<>), typeof(Logger<>))
            .AddSingleton(ports.Kubernetes)
            .AddSingleton(ports.Kafka)
            .AddSingleton(ports.Events)
            .AddSingleton(ports.Connect)
            .AddSingleton(ports.Backups)
            .AddSingleton(caches);
        return (services, caches);
    }

    private ProcessPorts ConnectWithChecks(string process) =>
        new(
            new CheckedKubernetes(environment.Kubernetes, environment.Invariants, environment.Recorder, process),
            Outage ?? (IKafkaAdminProvider)new CheckedKafka(environment.Kafka, environment.Invariants, process),
            Outage ?? (IConnectApiProvider)environment.Connects,
            environment.Backups,
            environment.Bus.For(process)
        );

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
