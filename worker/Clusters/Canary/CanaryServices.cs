using GitOpsKafka.Clients.Canary;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Worker.Clusters.Canary;

/// <summary>Registers the canary.</summary>
internal static class CanaryServices
{
    public static IServiceCollection AddCanary(this IServiceCollection services)
    {
        services.TryAddSingleton<ICanaryClientFactory, CanaryClientFactory>();
        return services
            .AddSingleton<CanaryMetrics>()
            .AddSingleton<CanaryProber>()
            .AddSingleton<CanaryTopicReconciler>()
            .AddSingleton<CanaryTargets>()
            .AddLoop<CanaryTopicLoop>()
            .AddLoop<CanaryLoop>();
    }
}
