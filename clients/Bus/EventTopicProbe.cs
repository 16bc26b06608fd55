using Confluent.Kafka;

namespace GitOpsKafka.Clients.Bus;

/// <summary>Queries the id of the event topic.</summary>
internal interface IEventTopicProbe
{
    /// <exception cref="KafkaException">Kafka is unreachable, or the topic or its ACLs do not exist.</exception>
    Task<string> ReadTopicIdAsync(BusEndpoint endpoint, CancellationToken cancellationToken);
}

/// <summary>Queries the topic id with the credentials of the managed event cluster. Not thread-safe.</summary>
internal sealed class EventTopicProbe(IOptions<BusOptions> options) : IEventTopicProbe, IDisposable
{
    private readonly TopicIdReader _reader = new(options.Value);

    public async Task<string> ReadTopicIdAsync(BusEndpoint endpoint, CancellationToken cancellationToken)
    {
        var (id, problem) = await _reader.ReadAsync(endpoint.Kafka, cancellationToken);
        if (id is null)
        {
            var reason = $"the id of topic {options.Value.Topic} is unknown: {problem}";
            throw new KafkaException(new Error(ErrorCode.Local_UnknownTopic, reason));
        }

        // Spools and audit events store the id in librdkafka's notation.
        return Convert.ToBase64String(Convert.FromHexString(id)).TrimEnd('=');
    }

    public void Dispose() => _reader.Dispose();
}
