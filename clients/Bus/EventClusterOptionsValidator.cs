using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Validates each property of <see cref="EventClusterOptions"/> against its attributes.</summary>
[OptionsValidator]
internal sealed partial class EventClusterOptionsValidator : IValidateOptions<EventClusterOptions>;

/// <summary>Rejects options from which no event cluster can be built, or whose cluster would not be watched.</summary>
internal sealed class EventClusterSettingsValidator(IOptions<BusOptions> bus, IOptions<KubernetesApiOptions> kubernetes)
    : IValidateOptions<EventClusterOptions>
{
    public ValidateOptionsResult Validate(string? name, EventClusterOptions options)
    {
        var watched = (kubernetes.Value.Namespace ?? "").Split(
            ',',
            StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
        );
        if (watched.Length > 0 && !watched.Contains(options.Namespace, StringComparer.Ordinal))
            return ValidateOptionsResult.Fail(
                $"EventCluster:Namespace is {options.Namespace}, which is not watched. "
                    + "Add it to Kubernetes:Namespace, or set Bus:BootstrapServers."
            );
        try
        {
            _ = new EventCluster(options.ToSettings(bus.Value));
            return ValidateOptionsResult.Success;
        }
        catch (Exception exception) when (exception is JsonException or ArgumentException)
        {
            return ValidateOptionsResult.Fail(
                $"EventCluster does not describe a valid KafkaCluster: {exception.Message}"
            );
        }
    }
}
