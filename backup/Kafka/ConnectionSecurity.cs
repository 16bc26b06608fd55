using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Backup.Kafka;

/// <summary>
/// Opens broker connections with the current TLS and SASL settings. It resolves them for each connection, because
/// certificates and passwords are replaced while the process runs. Thread-safe.
/// </summary>
internal sealed class ConnectionSecurity
{
    private readonly Func<ResolvedConnection> _resolve;
    private readonly TimeProvider _time;
    private volatile ClientSecurity? _current;

    /// <param name="resolve">Reads the settings and their files, or throws a <see cref="ConnectionException"/>.</param>
    /// <exception cref="BackupException">A setting is invalid or not supported.</exception>
    public ConnectionSecurity(Func<ResolvedConnection> resolve, TimeProvider time)
    {
        _resolve = resolve;
        _time = time;
        try
        {
            _current = new ClientSecurity(resolve(), time);
        }
        catch (ConnectionException failure) when (failure.Failure == ConnectionFailure.SecretNotFound)
        {
            // The file may be mounted later. Until then, each connection reports that it is missing.
        }
        catch (ConnectionException failure)
        {
            var message = $"Cannot connect to Kafka: {failure.Message}.";
            throw new BackupException(BackupReasons.KafkaRequestFailed, message, failure);
        }
    }

    /// <inheritdoc cref="ClientSecurity.OpenAsync"/>
    public Task<BrokerSession> OpenAsync(BrokerView broker, CancellationToken cancellationToken) =>
        Resolve().OpenAsync(broker, forwarder: null, cancellationToken);

    /// <summary>Returns the current settings.</summary>
    /// <exception cref="ConnectionException">A file or a Secret is missing or malformed.</exception>
    public ClientSecurity Resolve()
    {
        var connection = _resolve();
        if (_current is not { } security || security.Connection != connection)
            _current = security = new ClientSecurity(connection, _time);
        return security;
    }
}
