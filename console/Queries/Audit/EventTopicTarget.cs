using Confluent.Kafka;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Queries.Audit;

/// <summary>Identifies an event topic and how to connect to it. Immutable.</summary>
/// <param name="Bootstrap">A comma-separated list of <c>host:port</c>.</param>
/// <param name="ClientProperties">The librdkafka properties. They may contain secrets and are never printed.</param>
public sealed record EventTopicTarget(
    string Bootstrap,
    string Topic,
    IReadOnlyDictionary<string, string> ClientProperties
)
{
    /// <summary>Reaches the brokers through the API server; null to connect directly.</summary>
    public PortForwarder? Forwarder { get; init; }

    /// <summary>Reads the properties again, whose credentials may have changed; null if they cannot change.</summary>
    public Func<IReadOnlyDictionary<string, string>>? ReadCurrentProperties { get; init; }

    internal AuditLogException NotFound() =>
        new(AuditLogFailure.TopicNotFound, $"topic {Topic} not found at {Bootstrap}");

    internal AuditLogException Unreadable(KafkaException failure) =>
        new(
            AuditLogFailure.TopicUnreadable,
            $"failed to read topic {Topic} at {Bootstrap}: {failure.Error.Reason}",
            failure
        );
}
