using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Platform.Credentials;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>
/// An authenticated connection and the API versions of the broker process behind it. The versions stay valid as long
/// as the connection, because a broker closes its connections when it restarts. Not thread-safe.
/// </summary>
internal sealed class BrokerSession : IDisposable
{
    private readonly BrokerConnection _connection;
    private readonly BrokerVersions _versions;

    private BrokerSession(BrokerConnection connection, BrokerVersions versions)
    {
        _connection = connection;
        _versions = versions;
    }

    /// <inheritdoc cref="BrokerConnection.IsClosed"/>
    public bool IsClosed => _connection.IsClosed;

    /// <summary>Connects to a broker, authenticates and reads its API versions.</summary>
    /// <param name="credentials">Null for a plaintext connection.</param>
    /// <param name="sasl">Null if the client authenticates with a certificate or not at all.</param>
    public static async Task<BrokerSession> OpenAsync(
        BrokerView broker,
        KafkaCredentials? credentials,
        SaslCredentials? sasl,
        PortForwarder? forwarder,
        CancellationToken cancellationToken
    )
    {
        var connection = await BrokerConnection.OpenAsync(
            broker.Host,
            broker.Port,
            credentials,
            forwarder,
            cancellationToken
        );
        return await StartAsync(connection, sasl, cancellationToken);
    }

    /// <summary>Authenticates a new connection and reads its API versions. A failure closes the connection.</summary>
    /// <param name="sasl">Null if the client authenticates with a certificate or not at all.</param>
    public static async Task<BrokerSession> StartAsync(
        BrokerConnection connection,
        SaslCredentials? sasl,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (sasl is not null)
                await SaslAuthentication.AuthenticateAsync(connection, sasl, cancellationToken);
            var response = await connection.ExchangeAsync(ApiVersionsMessage.InitialRequest, cancellationToken);
            return new BrokerSession(connection, ApiVersionsMessage.ReadResponse(response));
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Sends the request in the highest version that both sides support.</summary>
    /// <exception cref="UnsupportedApiVersionException">There is no common version.</exception>
    /// <exception cref="IOException">There is no response, or it is malformed.</exception>
    public async Task<T> SendAsync<T>(BrokerRequest<T> request, CancellationToken cancellationToken)
    {
        var version = _versions.NegotiateVersion(request.Versions);
        var bytes = request.WriteBuffered?.Invoke(version) ?? request.Write(version).AsMemory();
        return request.Read(version, await _connection.ExchangeAsync(bytes, request.GetBuffer, cancellationToken));
    }

    /// <summary>Sends a request that has no effect, to check that the broker still responds.</summary>
    /// <exception cref="IOException">The connection is broken.</exception>
    public Task ProbeAsync(CancellationToken cancellationToken) =>
        _connection.ExchangeAsync(ApiVersionsMessage.InitialRequest, cancellationToken);

    public void Dispose() => _connection.Dispose();
}
