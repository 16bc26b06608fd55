using GitOpsKafka.Adapters.Connect;
using GitOpsKafka.Adapters.Http;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Adapters.Kafka;

/// <summary>Registers the clients for managed Kafka clusters and Connect workers.</summary>
public static class KafkaServices
{
    public static IServiceCollection AddKafkaAdmins(
        this IServiceCollection services,
        Action<KafkaAdminOptions>? configure = null
    )
    {
        services
            .AddOptions<KafkaAdminOptions>()
            .Configure(options => configure?.Invoke(options))
            .ValidateDataAnnotations()
            .ValidateOnStart();
        services.TryAddSingleton<IKafkaAdminProvider, KafkaAdmins>();
        return services.AddConnectApis();
    }

    /// <summary>Registers the HTTP client for Connect, unless another implementation is already registered.</summary>
    public static IServiceCollection AddConnectApis(this IServiceCollection services)
    {
        services.TryAddSingleton<ExternalServiceClients>();
        services.TryAddSingleton<IConnectApiProvider, ConnectApis>();
        return services;
    }
}
