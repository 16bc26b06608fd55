using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Core.EventClusters;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.Resources;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>
/// Finds the event topic from the configuration that all processes share. On the managed event cluster, it uses the
/// credentials that can only read. Thread-safe.
/// </summary>
internal sealed class InstalledAuditLog(
    IConfiguration configuration,
    IOptions<ConsoleOptions> console,
    IKubernetesApi kubernetes,
    LiveResources resources
)
{
    private readonly BusOptions _bus = configuration.GetSection("Bus").Get<BusOptions>() ?? new BusOptions();

    /// <summary>The namespace of the installation; null or empty if it is not configured.</summary>
    private readonly string? _namespace = configuration[
        $"{EventClusterOptions.Section}:{nameof(EventClusterOptions.Namespace)}"
    ];

    public AuditIndexOptions CreateIndexOptions() =>
        new()
        {
            FindTopicAsync = FindTopicAsync,
            ReadCheckpointAsync = string.IsNullOrEmpty(_namespace)
                ? null
                : cancellationToken => CheckpointEvidence.ReadAsync(kubernetes, _namespace, cancellationToken),
            ScratchDirectory = console.Value.ScratchDirectory is { Length: > 0 } directory ? directory : null,
            MaxEvents = console.Value.MaxEvents,
        };

    /// <exception cref="AuditLogException">No topic is configured, or it has no credentials yet.</exception>
    /// <exception cref="KubernetesApiException">The credentials cannot be read.</exception>
    private async Task<EventTopicTarget> FindTopicAsync(CancellationToken cancellationToken)
    {
        await resources.WaitForStartupAsync(cancellationToken);
        if (!string.IsNullOrEmpty(_bus.BootstrapServers))
        {
            return new EventTopicTarget(_bus.BootstrapServers, _bus.Topic, _bus.Kafka)
            {
                ReadCurrentProperties = BusServices.KafkaPropertiesReader(configuration),
            };
        }

        if (string.IsNullOrEmpty(_namespace))
        {
            throw new AuditLogException(
                AuditLogFailure.TopicNotFound,
                "no event topic is configured; set Bus:BootstrapServers or EventCluster:Namespace"
            );
        }

        var endpoint = await EventClusterAccess.FindReaderAsync(kubernetes, _namespace, cancellationToken)
            ?? throw new AuditLogException(
                AuditLogFailure.TopicUnreadable,
                $"Secret {_namespace}/{EventCluster.ReaderName} has no client certificate yet"
            );
        return new EventTopicTarget(endpoint.BootstrapServers, _bus.Topic, endpoint.Kafka);
    }
}
