using GitOpsKafka.Adapters.Canary;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Controllers.Clusters.Canary;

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
