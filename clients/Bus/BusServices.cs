using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Bus.Reading;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Registers the services for the event topic with a host.</summary>
public static class BusServices
{
    /// <summary>
    /// Adds the services that the publisher and the pump share: options, metrics and <see cref="AuditLogReader"/>.
    /// </summary>
    /// <param name="section">Bound to <see cref="BusOptions"/> and validated at startup.</param>
    public static IServiceCollection AddBus(this IServiceCollection services, IConfiguration section)
    {
        services
            .AddOptionsWithValidateOnStart<BusOptions, BusOptionsValidator>()
            .Bind(section)
            .Configure<IServiceProvider>(
                (options, provider) =>
                    options.ReloadCredentialsFrom(KafkaPropertiesReader(provider.GetService<IConfiguration>()))
            );
        services.AddSingleton<IValidateOptions<BusOptions>, BusSettingsValidator>();
        services.AddMetrics();
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<BusMetrics>();
        services.TryAddSingleton(provider => new AuditLogReader(
            GetOptions(provider),
            provider.GetRequiredService<ILogger<AuditLogReader>>()
        ));
        return services;
    }

    /// <summary>Adds <see cref="IEventPublisher"/> and the background service that sends its events to Kafka.</summary>
    public static IServiceCollection AddEventPublisher(this IServiceCollection services, PublisherName name)
    {
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<KafkaEventPublisher>(provider, GetOptions(provider), name)
        );
        services.AddSingleton<IEventPublisher>(provider => provider.GetRequiredService<KafkaEventPublisher>());
        return services.AddHostedService(provider => provider.GetRequiredService<KafkaEventPublisher>());
    }

    /// <summary>Adds an <see cref="EventPump"/> that delivers events to the handler.</summary>
    /// <param name="section">Bound to <see cref="PumpOptions"/> and validated at startup.</param>
    public static IServiceCollection AddEventPump(
        this IServiceCollection services,
        IConfiguration section,
        Func<IServiceProvider, Func<ChangeDelivery, CancellationToken, Task>> handler
    )
    {
        services.AddOptionsWithValidateOnStart<PumpOptions, PumpOptionsValidator>().Bind(section);
        return services.AddHostedService(provider =>
        {
            var options = provider.GetRequiredService<IOptions<PumpOptions>>().Value;
            options.GroupInstanceId = provider.GetService<KafkaEventPublisher>()?.Head.Producer;
            return ActivatorUtilities.CreateInstance<EventPump>(
                provider,
                GetOptions(provider),
                options,
                handler(provider)
            );
        });
    }

    /// <summary>Returns a function that reads the current <c>Bus:Kafka</c> section, or null if it cannot change.</summary>
    public static Func<IReadOnlyDictionary<string, string>>? KafkaPropertiesReader(IConfiguration? configuration) =>
        configuration is IConfigurationRoot root ? root.CreateSectionReader($"Bus:{nameof(BusOptions.Kafka)}") : null;

    private static BusOptions GetOptions(IServiceProvider provider) =>
        provider.GetRequiredService<IOptions<BusOptions>>().Value;
}
