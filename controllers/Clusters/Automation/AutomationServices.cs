using GitOpsKafka.Controllers.Clusters.Growth;
using GitOpsKafka.Controllers.Clusters.Healing;
using GitOpsKafka.Controllers.Clusters.Scaling;
using GitOpsKafka.Controllers.Clusters.Volumes;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Clusters.Automation;

/// <summary>Registers the automatic features of a cluster, and the steps that apply their requests.</summary>
internal static class AutomationServices
{
    public static IServiceCollection AddAutomation(this IServiceCollection services) =>
        services
            .AddSingleton<AutomationContext>()
            .AddSingleton<AutomationStatusCache>()
            .AddSingleton<FailureObserver>()
            .AddSingleton<VolumeRetainer>()
            .AddSingleton<RemountStep>()
            .AddSingleton<NodeReplacementStep>()
            .AddSingleton<ReplacementThrottle>()
            .AddLoop<SelfHealingLoop>()
            .AddLoop<StrandedPodLoop>()
            .AddSingleton<DiskHistory>()
            .AddSingleton<VolumeGrowthStep>()
            .AddLoop<VolumeGrowthLoop>()
            .AddSingleton<TrafficHistory>()
            .AddSingleton<VolumeBalancer>()
            .AddLoop<AutoRebalanceLoop>();
}
