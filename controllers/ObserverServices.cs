using GitOpsKafka.Controllers.Observation;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Controllers;

/// <summary>Registers and creates observers, for the reconciler and for <c>gitopskafka plan</c>.</summary>
public static class ObserverServices
{
    /// <summary>Registers the observer of one kind, unless it is already registered.</summary>
    public static IServiceCollection AddKindObserver<TObserver>(this IServiceCollection services)
        where TObserver : KindObserver
    {
        services.TryAddEnumerable(ServiceDescriptor.Singleton<KindObserver, TObserver>());
        return services;
    }

    /// <summary>Creates the built-in observers for a caller that has no host. The caller owns the clients.</summary>
    public static IReadOnlyList<KindObserver> CreateObservers(IKafkaAdminProvider kafka, IConnectApiProvider connects)
    {
        using var provider = new ServiceCollection()
            .AddSingleton(kafka)
            .AddSingleton(connects)
            .AddKindObservers()
            .BuildServiceProvider();
        return [.. provider.GetServices<KindObserver>()];
    }
}
