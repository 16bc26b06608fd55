using GitOpsKafka.Core.Kinds.ExternalServices;

namespace GitOpsKafka.Worker.ExternalServices;

/// <summary>Registers the services that reconcile external registries and Connect clusters.</summary>
internal static class ExternalServiceModule
{
    public static IServiceCollection AddExternalServiceModule(this IServiceCollection services) =>
        services
            .AddKindController<ConnectionController<ExternalSchemaRegistry>>()
            .AddKindController<ConnectionController<ExternalKafkaConnect>>()
            .AddLoop<ExternalRegistryLoop>();
}
