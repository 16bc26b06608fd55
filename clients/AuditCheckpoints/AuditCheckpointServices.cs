using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>Registers the services that sign audit checkpoints.</summary>
public static class AuditCheckpointServices
{
    /// <summary>Adds the signing loop if the checkpoints have a namespace.</summary>
    /// <param name="installNamespace">The namespace of the checkpoint and its key; null for the configured one.</param>
    public static IServiceCollection AddAuditCheckpoints(
        this IServiceCollection services,
        IConfiguration configuration,
        string? installNamespace = null
    )
    {
        const string NamespaceKey = $"{EventClusterOptions.Section}:{nameof(EventClusterOptions.Namespace)}";
        var section = configuration.GetSection(AuditCheckpointOptions.Section);
        services.AddOptionsWithValidateOnStart<AuditCheckpointOptions, AuditCheckpointOptionsValidator>().Bind(section);
        installNamespace ??= configuration[NamespaceKey];
        if (string.IsNullOrEmpty(installNamespace))
        {
            var isDisabled = bool.TryParse(section[nameof(AuditCheckpointOptions.Enabled)], out var isSet) && !isSet;
            if (section.Exists() && !isDisabled)
                services.AddSingleton(new IgnoredSetting(section.Key, $"nothing is signed without {NamespaceKey}"));
            return services;
        }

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
