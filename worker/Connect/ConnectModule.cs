using GitOpsKafka.Clients.Kafka;

namespace GitOpsKafka.Worker.Connect;

/// <summary>Registers the services that reconcile KafkaConnects.</summary>
internal static class ConnectModule
{
    public static IServiceCollection AddConnectModule(this IServiceCollection services) =>
        services.AddKindController<ConnectController>().AddConnectApis();
}
