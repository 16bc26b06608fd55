using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Sla;
using GitOpsKafka.Worker.Deletions;
using GitOpsKafka.Worker.LogLevels;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Sla;
using GitOpsKafka.Worker.Writes;

namespace GitOpsKafka.Worker.Runner;

/// <summary>Registers the runner, and the controllers that modules add to it.</summary>
internal static class RunnerServices
{
    /// <summary>Adds the services that are the same for every kind.</summary>
    public static IServiceCollection AddRunner(this IServiceCollection services, IConfiguration configuration) =>
        services
            .AddWriteRecording()
            .AddOwnershipCheck()
            .AddHostedService<KindControllerCheck>()
            .AddDeletionGate()
            .AddOperationRecords()
            .AddSingleton(CreateDeadlineFactory)
            .AddSingleton<WorkTracker>()
            .AddSingleton<WorkerAssignment>()
            .AddSingleton<KubernetesEventRecorder>()
            .AddSingleton<LogLevelRecorder>()
            .AddSingleton<EventBudget>()
            .AddMetrics()
            .AddSingleton<ChangeMetrics>()
            .AddSingleton<OutcomeReporter>()
            .AddSingleton<MoveReporter>()
            .AddSingleton<ProbeRecorder>()
            .AddSingleton<IProbeSink>(provider => provider.GetRequiredService<ProbeRecorder>())
            .AddSingleton<ImpactMeter>()
            .AddSingleton<LeaderFence>()
            .AddSingleton<BlockReporter>()
            .AddSingleton<UncachedObserver>()
            .AddSingleton<PolicyReader>()
            .AddSingleton<VerifiedWriter>()
            .AddSingleton<RecentRejections>()
            .AddLoop<RejectionRetryLoop>()
            .AddSingleton<CachedReader>()
            .AddSingleton(ReadNamespace(configuration))
            .AddSingleton<WorkerImageReader>()
            .AddSingleton<ObjectWriter>()
            .AddSingleton<StatusWriter>()
            .AddSingleton<ResourceApplier>()
            .AddSingleton<ReportingApplier>()
            .AddSingleton<HoldGuard>()
            .AddSingleton<TenantGuard>()
            .AddSingleton<WaitingUpdateGuard>()
            .AddSingleton<PolicyGuard>()
            .AddSingleton<Acceptances>()
            .AddSingleton<AcceptanceGuard>()
            .AddSingleton<IdentityGuard>()
            .AddSingleton<DependentDeleter>()
            .AddSingleton<KindControllers>()
            .AddSingleton<ChangeRunner>()
            .AddSingleton<ChangeHandler>()
            .AddLoop<PodProblemLoop>()
            .AddLoop<MissingParentLoop>();

    /// <summary>Adds the controller of one kind.</summary>
    public static IServiceCollection AddKindController<TController>(this IServiceCollection services)
        where TController : class, IKindController => services.AddSingleton<IKindController, TController>();

    /// <summary>The installation always sets this key to its own namespace, even if it runs no event cluster.</summary>
    private static InstallationNamespace ReadNamespace(IConfiguration configuration)
    {
        var name = configuration[$"{EventClusterOptions.Section}:{nameof(EventClusterOptions.Namespace)}"];
        return new InstallationNamespace(string.IsNullOrEmpty(name) ? "gitopskafka" : name);
    }

    private static ProgressDeadlineFactory CreateDeadlineFactory(IServiceProvider provider) =>
        new(provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<WatchCaches>(), new Random())
        {
            DependencyTimeout = provider.GetRequiredService<IOptions<WorkerOptions>>().Value.DependencyTimeout,
            Assignment = provider.GetRequiredService<WorkerAssignment>(),
        };
}
