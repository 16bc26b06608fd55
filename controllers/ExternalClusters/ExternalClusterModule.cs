using GitOpsKafka.Controllers.ExternalClusters.Undeclared;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>Registers the services that reconcile ExternalKafkaClusters, and the topics and users on them.</summary>
internal static class ExternalClusterModule
{
    public static IServiceCollection AddExternalClusterModule(this IServiceCollection services) =>
        services
            .AddKindController<ExternalClusterController>()
            .AddSingleton<ConnectionReporter>()
            .AddSingleton<ExternalClusterChecker>()
            .AddSingleton<BaselineStore>()
            .AddSingleton<RetiredResources>()
            .AddSingleton<ScanFailureReporter>()
            .AddSingleton<UndeclaredChangeScanner>()
            .AddLoop<ClusterScanLoop>()
            .AddLoop<ExternalClusterLoop>()
            .AddLoop<ClusterRetryLoop>();
}
