using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Controllers.Runner;

namespace GitOpsKafka.Worker.EventClusters;

/// <summary>Registers the worker's services for the managed event cluster.</summary>
internal static class ManagerServices
{
    public static IServiceCollection AddEventClusterManager(this IServiceCollection services) =>
        services
            .AddSingleton<RequestQueueStore>()
            .AddSingleton<RequestQueueConsumer>()
            .AddSingleton<EventClusterSeeder>()
            .AddLoop<EventClusterManager>();
}
