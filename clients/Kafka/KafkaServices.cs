using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Http;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Clients.Kafka;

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
