using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Adapters.AuditCheckpoints;

/// <summary>Registers the services that sign audit checkpoints.</summary>
public static class AuditCheckpointServices
{
    /// <summary>Adds the signing loop if the configuration names the namespace of the installation.</summary>
    public static IServiceCollection AddAuditCheckpoints(
        this IServiceCollection services,
        IConfiguration configuration
    ) =>
        services.AddAuditCheckpoints(
            configuration,
            configuration[$"{EventClusterOptions.Section}:{nameof(EventClusterOptions.Namespace)}"]
        );

    /// <summary>Adds the signing loop.</summary>
    /// <param name="installNamespace">The namespace of the checkpoint and its key; null to sign nothing.</param>
    public static IServiceCollection AddAuditCheckpoints(
        this IServiceCollection services,
        IConfiguration configuration,
        string? installNamespace
    )
    {
        services
            .AddOptionsWithValidateOnStart<AuditCheckpointOptions, AuditCheckpointOptionsValidator>()
            .Bind(configuration.GetSection(AuditCheckpointOptions.Section));
        if (string.IsNullOrEmpty(installNamespace))
            return services;
        return services
            .AddSingleton(provider => CreateSigner(provider, installNamespace))
            .AddHostedService<AuditCheckpointLoop>();
    }

    private static AuditCheckpointSigner CreateSigner(IServiceProvider provider, string installNamespace) =>
        new(
            installNamespace,
            provider.GetRequiredService<IOptions<AuditCheckpointOptions>>().Value,
            provider.GetRequiredService<IKubernetesApi>(),
            new EventTopicTail(
                provider.GetRequiredService<IOptions<BusOptions>>().Value,
                provider.GetService<BusConnection>(),
                provider.GetRequiredService<ILogger<AuditLogReader>>()
            ),
            provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<AuditCheckpointSigner>>()
        );
}
