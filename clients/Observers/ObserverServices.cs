using GitOpsKafka.Clients.Observers.Clusters;
using GitOpsKafka.Clients.Observers.Connectors;
using GitOpsKafka.Clients.Observers.ExternalClusters;
using GitOpsKafka.Clients.Observers.Groups;
using GitOpsKafka.Clients.Observers.Mirrors;
using GitOpsKafka.Clients.Observers.Schemas;
using GitOpsKafka.Clients.Observers.Topics;
using GitOpsKafka.Clients.Observers.Users;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Clients.Observers;

/// <summary>Registers and creates observers, for the reconciler and for <c>gitopskafka plan</c>.</summary>
public static class ObserverServices
{
    /// <summary>
    /// Registers the observers of the built-in kinds. The observers of one server run in this order and stop at the
    /// first failure. The broker configuration therefore comes late, because it needs a response from every broker.
    /// </summary>
    public static IServiceCollection AddKindObservers(this IServiceCollection services) =>
        services
            .AddKindObserver<TopicObserver>()
            .AddKindObserver<UserObserver>()
            .AddKindObserver<GroupObserver>()
            .AddKindObserver<BrokerConfigObserver>()
            .AddKindObserver<QuotaObserver>()
            .AddKindObserver<LogLevelObserver>()
            .AddKindObserver<ExternalTopicObserver>()
            .AddKindObserver<ExternalUserObserver>()
            .AddKindObserver<ExternalGroupObserver>()
            .AddKindObserver<ExternalQuotaObserver>()
            .AddKindObserver<SchemaObserver>()
            .AddKindObserver<ExternalSubjectObserver>()
            .AddKindObserver<ConnectorObserver>()
            .AddKindObserver<ExternalConnectorObserver>()
            .AddKindObserver<MirrorObserver>();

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
