using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka.Connections;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Reads the id of an event topic on any service. It does not use Confluent's client, whose call never completes on
/// Azure Event Hubs (confluent-kafka-dotnet issue 2471). Not thread-safe.
/// </summary>
internal sealed class TopicIdReader(BusClientFactory clients) : IDisposable
{
    private KafkaAdmin? _admin;

    public async Task<(string? Id, string? Problem)> ReadAsync(CancellationToken cancellationToken)
    {
        var topic = clients.Options.Topic;
        try
        {
            _admin ??= Connect();
            var ids = await _admin.DescribeTopicIdsAsync([topic], cancellationToken);
            return ids.TryGetValue(topic, out var id) ? (id, null) : (null, "the brokers do not report it");
        }
        catch (Exception failure) when (failure is ConnectionException or ServerApiException)
        {
            // The next attempt reads the credentials again.
            Dispose();
            return (null, failure.Message);
        }
    }

    public void Dispose()
    {
        _admin?.Dispose();
        _admin = null;
    }

    private KafkaAdmin Connect()
    {
        var (options, properties) = (clients.Options, clients.Credentials.ReadProperties());
        // The credentials must not go to a server that the user's TLS settings would reject.
        if (BusCredentials.TlsTuning.FirstOrDefault(properties.ContainsKey) is { } tuning)
            throw PropertyValues.Invalid($"only librdkafka supports {tuning}");
        var connection = ClientPropertiesResolver.Resolve(properties, options.BootstrapServers);
        return new KafkaAdmin(connection, options.RequestTimeout, options.Forwarder);
    }
}
