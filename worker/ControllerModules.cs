using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Controllers.Backups;
using GitOpsKafka.Controllers.Clusters;
using GitOpsKafka.Controllers.Clusters.Certificates;
using GitOpsKafka.Controllers.Clusters.Health;
using GitOpsKafka.Controllers.Clusters.Lag;
using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.ExternalServices;
using GitOpsKafka.Controllers.Groups;
using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Migrations;
using GitOpsKafka.Controllers.Mirrors;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Controllers.Sources;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Controllers.Undeclared;
using GitOpsKafka.Controllers.Users;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers;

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
