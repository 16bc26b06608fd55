using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Registers the services that reconcile external services, their subjects and their connectors.</summary>
internal static class ExternalServiceModule
{
    public static IServiceCollection AddExternalServiceModule(this IServiceCollection services) =>
        services
            .AddKindController<ExternalRegistryController>()
            .AddKindController<ExternalConnectController>()
            .AddLoop<ExternalRegistryLoop>()
            .AddLoop<ExternalConnectLoop>()
            .AddLoop<RegistryScanLoop>()
            .AddLoop<ConnectScanLoop>()
            .AddLoop<SubjectRetryLoop>()
            .AddLoop<ConnectorRetryLoop>();
}
