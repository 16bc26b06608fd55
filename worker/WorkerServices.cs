using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Worker.Consuming;
using GitOpsKafka.Worker.EventClusters;
using GitOpsKafka.Worker.Setup;

namespace GitOpsKafka.Worker;

/// <summary>Registers the services of the worker.</summary>
public static class WorkerServices
{
    /// <summary>Adds all worker services except the clients for Kubernetes, Kafka and the event topic.</summary>
    public static IServiceCollection AddWorker(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<WorkerOptions, WorkerOptionsValidator>()
            .Bind(configuration.GetSection(WorkerOptions.Section));
        services.AddSingleton(provider => new WorkerName(
            provider.GetRequiredService<IOptions<WorkerOptions>>().Value.Name
        ));
        services.AddChangeHandling(configuration);
        services.AddExporters();
        services.AddSingleton<ChangeConsumer>();
        return services.AddEventPump(configuration.GetSection("Pump"), provider =>
            provider.GetRequiredService<ChangeConsumer>().ConsumeAsync
        );
    }

    /// <summary>Adds the controllers and their loops, without the consumer that delivers changes to them.</summary>
    /// <param name="configuration">The configuration; null for the defaults.</param>
    internal static IServiceCollection AddChangeHandling(
        this IServiceCollection services,
        IConfiguration? configuration = null
    ) => services.AddControllerModules(configuration ?? new ConfigurationBuilder().Build());

    /// <summary>Adds the worker services and their clients, for the standalone process.</summary>
    internal static void AddWorkerProcess(this WebApplicationBuilder builder)
    {
        var configuration = builder.Configuration;
        builder
            .Services.AddTracing(configuration, "gitopskafka-worker")
            .AddAdapters(configuration, "worker")
            .AddWorkerRole(configuration);
    }

    /// <summary>Adds everything that the standalone process and <c>gitopskafka run</c> add to their clients.</summary>
    /// <param name="checkpointNamespace">
    /// The namespace of the audit checkpoints; null for that of the installation.
    /// </param>
    internal static void AddWorkerRole(
        this IServiceCollection services,
        IConfiguration configuration,
        string? checkpointNamespace = null
    )
    {
        services
            .AddOptionsWithValidateOnStart<SetupOptions>()
            .Bind(configuration.GetSection(SetupOptions.Section))
            .ValidateDataAnnotations();
        services
            .AddWorker(configuration)
            .AddSingleton<InstallationSetup>()
            .AddHostedService<SetupLoop>()
            .AddAuditCheckpoints(configuration, checkpointNamespace)
            .AddHostedService(CreateFallback)
            .AddHostedService<FullSpoolSignal>()
            .AddReadinessCheck<WatchCaches>("cluster", caches => caches.WhyNotReady());
        if (configuration.UsesEventCluster())
            services.AddEventClusterManager();
    }

    private static OwnershipFallback CreateFallback(IServiceProvider provider) =>
        ActivatorUtilities.CreateInstance<OwnershipFallback>(
            provider,
            provider.GetRequiredService<IOptions<PumpOptions>>().Value.GroupId
        );
}
