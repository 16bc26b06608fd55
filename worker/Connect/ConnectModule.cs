using GitOpsKafka.Adapters.Kafka;
using GitOpsKafka.Controllers.Runner;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Controllers.Connect;

/// <summary>Registers the services that reconcile KafkaConnects.</summary>
internal static class ConnectModule
{
    public static IServiceCollection AddConnectModule(this IServiceCollection services) =>
        services.AddKindController<ConnectController>().AddConnectApis();
}
