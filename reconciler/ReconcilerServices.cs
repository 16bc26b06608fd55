using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Reconciler.EventClusters;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Reconciler.Sources;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Reconciler;

/// <summary>Registers the services of the reconciler.</summary>
public static class ReconcilerServices
{
    /// <summary>Registers everything except the clients for Kubernetes, Kafka and the event topic.</summary>
    public static IServiceCollection AddReconciler(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<ReconcilerOptions, ReconcilerOptionsValidator>()
            .Bind(configuration.GetSection(ReconcilerOptions.Section));
        AddPrimarySource(services, configuration);
        services.AddSingleton<WakeUpSignal>();
        services.AddSingleton(CreatePolicy);
        services.AddSingleton(CreateIntervals);
        services.AddSingleton<DependencyStates>();
        services.AddSingleton<DependencyMonitor>();
        services.AddSingleton(provider => new RequestLog(
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<IOptions<ReconcilerOptions>>().Value.RequeueAfter,
            provider.GetRequiredService<DependencyStates>()
        ));
        services.TryAddSingleton<LoopSupervisor>();
        services.AddSingleton<TrackedSources>();
        services.AddSingleton<RevisionTracker>();
        services.AddConnectApis();
        services.AddKindObservers();
        services.AddSingleton<ServerViews>();
        services.AddSingleton<Loop.Reconciler>();
        services.AddSingleton<OtherSourcesObserver>();
        services.AddSingleton<PassLoop>();
        services.AddSingleton<ReconcileLoop>();
        services.AddSingleton<GitSourceRunner>();
        services.AddSingleton<StoredSources>();
        services.AddSingleton<OwnRepositoryReporter>();
        services.AddSingleton<SuspensionRecorder>();
        AddFeedback(services, configuration);
        services.AddHostedService<ReconcilerHostedService>();
        return services;
    }

    /// <summary>
    /// Registers the services of the standalone process: the reconciler, its clients and the Git webhook.
    /// </summary>
    internal static void AddReconcilerProcess(this WebApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        builder
            .Services.AddTracing(configuration, "gitopskafka-reconciler")
            .AddAdapters(configuration, "reconciler")
            .AddReconcilerRole(configuration);
    }

    /// <summary>
    /// Registers everything that the standalone process and <c>gitopskafka run</c> add to their clients.
    /// </summary>
    internal static IServiceCollection AddReconcilerRole(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddReconciler(configuration)
            .AddEventClusterOutbox(configuration)
            .AddReadinessCheck<WatchCaches>("cluster", caches => caches.WhyNotReady())
            // The readiness probe excludes this check. Otherwise a wrong URL would block the rollout that corrects it.
            .AddSingleton(CreateSourceCheck)
            .AddSingleton<Leadership>()
            .AddReadinessCheck<Leadership>("lease", leadership => leadership.WhyNotReady());
        if (configuration.GetSection(HookOptions.Section).Exists())
            services.AddHooks(configuration.GetSection(HookOptions.Section)).AddSingleton<PushRelay>();
        return services;
    }

    internal static void MapReconciler(this WebApplication application)
    {
        application.MapOperations();
        if (application.Configuration.GetSection(HookOptions.Section).Exists())
            application.MapHooks();
    }

    /// <summary>Returns the functions that read the commits of one source, one commit at a time.</summary>
    /// <param name="live">
    /// The live resources, whose existing violations only warn; null to report all as errors.
    /// </param>
    internal static ManifestReading CreateReading(WatchCaches? live = null)
    {
        var revisions = new IncrementalRevisionReader();
        return new ManifestReading(
            (commit, files) => revisions.Read(commit, files, live is null ? null : new ObservedState(live.Observe()))
        );
    }

    private static void AddPrimarySource(IServiceCollection services, IConfiguration configuration)
    {
        var git = configuration.GetSection(GitSourceOptions.Section);
        var reconciler = configuration.GetSection(ReconcilerOptions.Section);
        // An invalid value is reported with the other options.
        if (bool.TryParse(reconciler[nameof(ReconcilerOptions.GitSourcesOnly)], out var isOmitted) && isOmitted)
            services.AddEmptySource(git).AddIgnoredRepositorySettings(configuration);
        else
            services.AddGitSource(git, provider => CreateReading(provider.GetRequiredService<WatchCaches>()));
    }

    private static void AddFeedback(IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<FeedbackOptions, FeedbackOptionsValidator>()
            .Bind(configuration.GetSection(FeedbackOptions.Section));
        services
            .AddOptionsWithValidateOnStart<ConsoleLinkOptions, ConsoleLinkOptionsValidator>()
            .Bind(configuration.GetSection(ConsoleLinkOptions.Section));
        var cloneUrl = configuration.GetSection(GitSourceOptions.Section)[nameof(GitSourceOptions.Url)];
        services.AddSingleton<IValidateOptions<FeedbackOptions>>(new FeedbackConsistencyValidator(cloneUrl));
        services.AddSingleton<FeedbackLoop>();
        services.AddSingleton<OwnRepositoryFeedback>();
    }

    /// <summary>Returns the check that the repository was read and planned, which does not apply to a standby.</summary>
    private static ReadinessCheck CreateSourceCheck(IServiceProvider provider)
    {
        var leadership = provider.GetRequiredService<Leadership>();
        var loop = provider.GetRequiredService<ReconcileLoop>();
        return new ReadinessCheck("source", () => leadership.IsStandby ? null : loop.WhyNotReady());
    }

    private static PlanPolicy CreatePolicy(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<ReconcilerOptions>>().Value.Policy with
        {
            SystemResources = provider.GetService<EventCluster>(),
        };

    private static LoopIntervals CreateIntervals(IServiceProvider provider) =>
        LoopIntervals.Default with
        {
            Poll = provider.GetRequiredService<IOptions<GitSourceOptions>>().Value.PollInterval,
            Tick = provider.GetRequiredService<IOptions<ReconcilerOptions>>().Value.ResyncInterval,
        };
}
