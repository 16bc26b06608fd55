using GitOpsKafka.Controllers.Backups;
using GitOpsKafka.Controllers.Clusters;
using GitOpsKafka.Controllers.Clusters.Lag;
using GitOpsKafka.Controllers.Connect;
using GitOpsKafka.Controllers.Connectors;
using GitOpsKafka.Controllers.ExternalClusters;
using GitOpsKafka.Controllers.ExternalServices;
using GitOpsKafka.Controllers.Karapace;
using GitOpsKafka.Controllers.Mirrors;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Controllers.Sources;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Controllers.Users;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers;

/// <summary>The list of the modules that a worker runs.</summary>
internal static class ControllerModules
{
    /// <summary>Adds the runner, and the controllers and loops of every module.</summary>
    public static IServiceCollection AddControllerModules(
        this IServiceCollection services,
        IConfiguration configuration
    ) =>
        services
            .AddRunner()
            .AddSourceModule()
            .AddClusterModule(configuration)
            .AddExternalClusterModule()
            .AddExternalServiceModule()
            .AddTopicModule()
            .AddUserModule()
            .AddKarapaceModule()
            .AddSchemaModule()
            .AddConnectModule()
            .AddConnectorModule()
            .AddMirrorModule()
            .AddBackupModule(configuration);

    /// <summary>Adds the loops that only export metrics, on which no change depends.</summary>
    public static IServiceCollection AddExporters(this IServiceCollection services) => services.AddConsumerLag();
}
