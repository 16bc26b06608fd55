using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Registers the services that reconcile external registries and Connect clusters.</summary>
internal static class ExternalServiceModule
{
    public static IServiceCollection AddExternalServiceModule(this IServiceCollection services) =>
        services
            .AddKindController<ExternalRegistryController>()
            .AddKindController<ExternalConnectController>()
            .AddLoop<ExternalRegistryLoop>();
}
