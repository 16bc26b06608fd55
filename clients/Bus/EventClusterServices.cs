using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Core.EventClusters;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Registers the services with which a process connects to the managed event cluster.</summary>
public static class EventClusterServices
{
    /// <summary>Returns whether GitOpsKafka runs the event cluster. An external Kafka takes precedence.</summary>
    public static bool UsesEventCluster(this IConfiguration configuration) =>
        string.IsNullOrEmpty(configuration[$"Bus:{nameof(BusOptions.BootstrapServers)}"])
        && !string.IsNullOrEmpty(NamespaceOf(configuration));

    /// <summary>
    /// Adds <see cref="EventCluster"/> and <see cref="BusConnection"/> if the configuration selects the managed event
    /// cluster. The publisher and the pump then wait for that connection.
    /// </summary>
    public static IServiceCollection AddEventCluster(this IServiceCollection services, IConfiguration configuration)
    {
        services
            .AddOptionsWithValidateOnStart<EventClusterOptions, EventClusterOptionsValidator>()
            .Bind(configuration.GetSection(EventClusterOptions.Section));
        if (!configuration.UsesEventCluster())
            return services;
        services
            .AddOptions<PumpOptions>()
            .Validate(
                HasAllowedGroup,
                $"Pump:GroupId must start with {EventCluster.GroupPrefix}, because the event cluster denies other "
                    + "consumer groups. Add the prefix, or set Bus:BootstrapServers."
            );
        return services
            .AddSingleton<IValidateOptions<EventClusterOptions>, EventClusterSettingsValidator>()
            .PostConfigure<BusOptions>(bus =>
            {
                bus.BootstrapServers = EventCluster.BootstrapServersIn(NamespaceOf(configuration)!);
                // The worker creates the topic from its KafkaTopic, and keeps its configuration.
                bus.CreateTopic = false;
            })
            .AddSingleton(CreateEventCluster)
            .AddSingleton<BusConnection>()
            .AddSingleton<IEventTopicProbe, EventTopicProbe>()
            .AddHostedService<BusConnectionLoop>();
    }

    /// <summary>Accepts an empty group, which <see cref="PumpOptionsValidator"/> reports.</summary>
    private static bool HasAllowedGroup(PumpOptions pump) =>
        string.IsNullOrEmpty(pump.GroupId)
        || pump.GroupId.StartsWith(EventCluster.GroupPrefix, StringComparison.Ordinal);

    private static EventCluster CreateEventCluster(IServiceProvider provider)
    {
        var options = provider.GetRequiredService<IOptions<EventClusterOptions>>().Value;
        return new EventCluster(options.ToSettings(provider.GetRequiredService<IOptions<BusOptions>>().Value));
    }

    private static string? NamespaceOf(IConfiguration configuration) =>
        configuration[$"{EventClusterOptions.Section}:{nameof(EventClusterOptions.Namespace)}"];
}
