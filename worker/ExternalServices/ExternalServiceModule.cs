using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Kinds.ExternalServices;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.ExternalServices;

/// <summary>Registers the services that reconcile external registries and Connect clusters.</summary>
internal static class ExternalServiceModule
{
    public static IServiceCollection AddExternalServiceModule(this IServiceCollection services) =>
        services
            .AddKindController<ConnectionController<ExternalSchemaRegistry>>()
            .AddKindController<ConnectionController<ExternalKafkaConnect>>()
            .AddLoop<ExternalRegistryLoop>();
}
