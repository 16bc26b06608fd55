using GitOpsKafka.Adapters.Kafka.Admin;
using GitOpsKafka.Contracts;
using GitOpsKafka.Kafka.Connections;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Adapters.Bus;

/// <summary>
/// Reads the id of an event topic on any service. It does not use Confluent's client, whose call never completes on
/// Azure Event Hubs (confluent-kafka-dotnet issue 2471). Not thread-safe.
/// </summary>
internal sealed class TopicIdReader(BusClientFactory clients) : IDisposable
{
    private KafkaAdmin? _admin;
    private ResolvedConnection? _connection;

    public bool WasRecreated { get; private set; }

    public async Task<(string? Id, string? Problem)> ReadAsync(CancellationToken cancellationToken)
    {
        var topic = clients.Options.Topic;
        try
        {
            var ids = await Connect().DescribeTopicIdsAsync([topic], cancellationToken);
            return ids.TryGetValue(topic, out var id) ? (id, null) : (null, "the brokers do not report it");
        }
        catch (Exception failure) when (failure is ConnectionException or ServerApiException)
        {
            return (null, failure.Message);
        }
    }

    /// <summary>Completes when the topic has another id than the first one that could be read.</summary>
    public async Task WaitForRecreationAsync(ILogger logger, TimeProvider time, CancellationToken cancellationToken)
    {
        string? first = null;
        string? id;
        while ((id = (await ReadAsync(cancellationToken)).Id) is null || id == (first ??= id))
            await Task.Delay(clients.Options.CredentialsInterval, time, cancellationToken);
        WasRecreated = true;
        logger.TopicRecreated(clients.Options.Topic, first, id);
    }

    public void Dispose() => _admin?.Dispose();

    /// <summary>Returns a client with the current credentials.</summary>
    private KafkaAdmin Connect()
    {
        var (options, properties) = (clients.Options, clients.Credentials.ReadProperties());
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
