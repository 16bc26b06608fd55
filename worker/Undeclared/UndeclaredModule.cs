namespace GitOpsKafka.Worker.Undeclared;

/// <summary>Registers the scans of external servers for changes that no resource declares.</summary>
internal static class UndeclaredModule
{
    public static IServiceCollection AddUndeclaredModule(this IServiceCollection services) =>
        services
            .AddSingleton<BaselineStore>()
            .AddSingleton<RetiredResources>()
            .AddSingleton<UndeclaredChangeScanner>()
            .AddLoop<ClusterScanLoop>()
            .AddLoop<RegistryScanLoop>()
            .AddLoop<ConnectScanLoop>();
}
