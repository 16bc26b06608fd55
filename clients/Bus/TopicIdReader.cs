using GitOpsKafka.Clients.Kafka.Admin;
using GitOpsKafka.Clients.Kafka.Connections;

namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Reads the id of an event topic on any service. It does not use Confluent's client, whose call never completes on
/// Azure Event Hubs, or if a partition has no in-sync replica (confluent-kafka-dotnet issue 2471). Not thread-safe.
/// </summary>
internal sealed class TopicIdReader(BusOptions options) : IDisposable
{
    private KafkaAdmin? _admin;
    private ResolvedConnection? _connection;

    /// <param name="properties">The current client properties, with the credentials.</param>
    public async Task<(string? Id, string? Problem)> ReadAsync(
        IReadOnlyDictionary<string, string> properties,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var ids = await Connect(properties).DescribeTopicIdsAsync([options.Topic], cancellationToken);
            return ids.TryGetValue(options.Topic, out var id) ? (id, null) : (null, "the brokers do not report it");
        }
        catch (Exception failure) when (failure is ConnectionException or ServerApiException)
        {
            return (null, failure.Message);
        }
    }

    public void Dispose() => _admin?.Dispose();

    private KafkaAdmin Connect(IReadOnlyDictionary<string, string> properties)
    {
        // The credentials must not go to a server that the user's TLS settings would reject.
        if (BusCredentials.TlsTuning.FirstOrDefault(properties.ContainsKey) is { } tuning)
            throw PropertyValues.Invalid($"only librdkafka supports {tuning}");
        var connection = ClientPropertiesResolver.Resolve(properties, options.BootstrapServers);
        if (_admin is null || connection != _connection)
        {
            _admin?.Dispose();
            (_admin, _connection) = (new KafkaAdmin(connection, options.RequestTimeout, options.Forwarder), connection);
        }

        return _admin;
    }
}
