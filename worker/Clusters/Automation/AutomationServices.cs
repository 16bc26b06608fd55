using GitOpsKafka.Worker.Clusters.Growth;
using GitOpsKafka.Worker.Clusters.Healing;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters.Automation;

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
