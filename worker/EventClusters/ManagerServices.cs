using GitOpsKafka.Clients.Bus.Delivering;

namespace GitOpsKafka.Worker.EventClusters;

/// <summary>Registers the worker's services for the managed event cluster.</summary>
internal static class ManagerServices
{
    public static IServiceCollection AddEventClusterManager(this IServiceCollection services) =>
        services
            .AddSingleton<RequestQueueStore>()
            .AddSingleton<RequestQueueConsumer>()
            .AddSingleton<EventClusterSeeder>()
            .AddSingleton<EventClusterManager>()
            .AddHostedService(provider => provider.GetRequiredService<EventClusterManager>());
}
