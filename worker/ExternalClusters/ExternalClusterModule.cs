namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Registers the services that reconcile ExternalKafkaClusters.</summary>
internal static class ExternalClusterModule
{
    public static IServiceCollection AddExternalClusterModule(this IServiceCollection services) =>
        services
            .AddKindController<ExternalClusterController>()
            .AddSingleton<ConnectionReporter>()
            .AddSingleton<ExternalClusterChecker>()
            .AddLoop<ExternalClusterLoop>();
}
