using GitOpsKafka.Observers.Clusters;
using GitOpsKafka.Observers.Connectors;
using GitOpsKafka.Observers.ExternalClusters;
using GitOpsKafka.Observers.Groups;
using GitOpsKafka.Observers.Mirrors;
using GitOpsKafka.Observers.Schemas;
using GitOpsKafka.Observers.Topics;
using GitOpsKafka.Observers.Users;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Observers;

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
