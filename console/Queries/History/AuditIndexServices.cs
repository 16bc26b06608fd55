using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History.Feed;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Queries.History;

/// <summary>Registers the audit index with a host.</summary>
public static class AuditIndexServices
{
    /// <summary>Adds an index that stays empty unless something adds records to it.</summary>
    public static IServiceCollection AddAuditIndex(this IServiceCollection services)
    {
        services.TryAddSingleton(provider => new AuditIndex(
            provider.GetRequiredService<TimeProvider>(),
            provider.GetService<LiveUpdates>(),
            provider.GetService<AuditIndexOptions>()
        )
        {
            FindLive = key => provider.GetService<LiveResources>()?.Find(Viewer.Unrestricted, key)?.Live,
        });
        services.TryAddSingleton(provider => new VerificationMonitor(provider.GetService<LiveUpdates>()));
        return services;
    }

    /// <summary>Adds the index, and the background services that fill it from the event topic and verify the log.</summary>
    public static IServiceCollection AddAuditIndex(
        this IServiceCollection services,
        Func<IServiceProvider, AuditIndexOptions> createOptions
    )
    {
        services.AddSingleton(createOptions);
        services.AddAuditIndex();
        services.AddSingleton<IEventTopicConnector, KafkaEventTopicConnector>();
        services.AddHostedService<AuditIndexLoop>();
        services.AddSingleton<BackgroundVerifier>();
        services.AddHostedService<VerificationLoop>();
        return services;
    }
}
