using GitOpsKafka.Worker.Backups;
using GitOpsKafka.Worker.Clusters;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Clusters.Health;
using GitOpsKafka.Worker.Clusters.Lag;
using GitOpsKafka.Worker.Connect;
using GitOpsKafka.Worker.Connectors;
using GitOpsKafka.Worker.ExternalClusters;
using GitOpsKafka.Worker.ExternalServices;
using GitOpsKafka.Worker.Groups;
using GitOpsKafka.Worker.Karapace;
using GitOpsKafka.Worker.Migrations;
using GitOpsKafka.Worker.Mirrors;
using GitOpsKafka.Worker.Schemas;
using GitOpsKafka.Worker.Sources;
using GitOpsKafka.Worker.Topics;
using GitOpsKafka.Worker.Undeclared;
using GitOpsKafka.Worker.Users;

namespace GitOpsKafka.Worker;

/// <summary>The list of the modules: what a worker runs, and what observes their servers.</summary>
public static class ControllerModules
{
    /// <summary>The configuration sections that the modules read.</summary>
    internal static IReadOnlyList<(string Name, Type Options)> Sections { get; } =
    [(CertificateOptions.Section, typeof(CertificateOptions)), (HealthOptions.Section, typeof(HealthOptions))];

    /// <summary>Adds the runner, and the controllers and loops of every module.</summary>
    internal static IServiceCollection AddControllerModules(
        this IServiceCollection services,
        IConfiguration configuration
    ) =>
        services
            .AddRunner(configuration)
            .AddSourceModule()
            .AddClusterModule(configuration)
            .AddExternalClusterModule()
            .AddExternalServiceModule()
            .AddTopicModule()
            .AddUserModule()
            .AddGroupModule()
            .AddKarapaceModule()
            .AddSchemaModule()
            .AddConnectModule()
            .AddConnectorModule()
            .AddMirrorModule()
            .AddBackupModule()
            .AddUndeclaredModule()
            .AddMigrations();

    /// <summary>Adds the loops that only export metrics, on which no change depends.</summary>
    internal static IServiceCollection AddExporters(this IServiceCollection services) =>
        services.AddLoop<LagLoop>().AddSingleton<IGaugeSource>(provider => provider.GetRequiredService<LagLoop>());
}
