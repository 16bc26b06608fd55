using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Clusters.Monitoring;

/// <summary>Registers the services that store and evaluate the results of the canary.</summary>
internal static class SlaServices
{
    public static IServiceCollection AddSlaMonitoring(this IServiceCollection services) =>
        services
            .AddSingleton<SlaHistoryStore>()
            .AddSingleton<SlaEvaluator>()
            .AddSingleton<SlaMetrics>()
            .AddSingleton<PauseGate>()
            .AddLoop<SlaHistoryLoop>();
}
