using GitOpsKafka.Controllers.Clusters.Growth;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Volumes;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>Registers the automatic features of a cluster.</summary>
internal static class AutomationServices
{
    public static IServiceCollection AddAutomation(this IServiceCollection services) =>
        services
            .AddSingleton<AutomationContext>()
            .AddSingleton<AutomationStatusCache>()
            .AddSingleton<FailureObserver>()
            .AddSingleton<VolumeRetainer>()
            .AddSingleton<ReplacementThrottle>()
            .AddLoop<SelfHealingLoop>()
            .AddLoop<StrandedPodLoop>()
            .AddSingleton<DiskHistory>()
            .AddLoop<VolumeGrowthLoop>()
            .AddSingleton<TrafficHistory>()
            .AddSingleton<VolumeBalancer>()
            .AddLoop<AutoRebalanceLoop>();
}
