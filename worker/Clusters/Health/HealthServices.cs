using GitOpsKafka.Worker.Clusters.Certificates;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>Registers the services that check the health of clusters.</summary>
internal static class HealthServices
{
    public static IServiceCollection AddHealthChecking(this IServiceCollection services, IConfiguration section)
    {
        services.AddOptionsWithValidateOnStart<HealthOptions, HealthOptionsValidator>().Bind(section);
        services.TryAddSingleton<CertificateMetrics>();
        return services
            .AddSingleton<HealthResultCache>()
            .AddSingleton<HealthReporter>()
            .AddSingleton<HealthMetrics>()
            .AddSingleton<EvictionGuard>()
            .AddLoop<ClusterOutageLoop>()
            .AddLoop<HealthLoop>();
    }
}
