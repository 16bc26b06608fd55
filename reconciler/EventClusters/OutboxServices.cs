using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Reconciler.EventClusters;

/// <summary>Registers the reconciler's services for the managed event cluster.</summary>
internal static class OutboxServices
{
    /// <summary>Adds nothing if the event topic is in an external Kafka.</summary>
    public static IServiceCollection AddEventClusterOutbox(
        this IServiceCollection services,
        IConfiguration configuration
    )
    {
        if (!configuration.UsesEventCluster())
            return services;
        services
            .AddOptions<ReconcilerOptions>()
            .Validate(
                options => options.ReconcileUnmanaged,
                "Reconciler:ReconcileUnmanaged is false, so the event cluster would never be created. "
                    + "Set it to true, or set Bus:BootstrapServers."
            );
        return services
            .AddSingleton<RequestQueueStore>()
            .AddSingleton<EventClusterOutbox>()
            .AddHostedService<OutboxHostedService>();
    }

    private sealed class OutboxHostedService(EventClusterOutbox outbox, LoopSupervisor supervisor) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
            supervisor.RunAsync(nameof(EventClusterOutbox), outbox.RunAsync, stoppingToken);
    }
}
