using System.Security.Authentication;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Connections.Tokens;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Opens a session of the protocol client, and names the cause of a failure. Thread-safe.</summary>
/// <param name="tokens">Null unless the mechanism is OAUTHBEARER.</param>
/// <param name="probe">Null if the protocol of the listener is known.</param>
internal sealed class SessionOpener(
    ResolvedConnection settings,
    TokenCache? tokens,
    ListenerProbe? probe,
    TimeProvider time
)
{
    /// <summary>The part of a SASL session's lifetime in which requests are started. The rest is a margin.</summary>
    private const double UsableLifetime = 0.8;

    /// <inheritdoc cref="ClientSecurity.OpenAsync"/>
    public async Task<BrokerSession> OpenAsync(
        BrokerView broker,
        IPortForwarder? forwarder,
        CancellationToken cancellationToken
    )
    {
        var token = tokens is null ? null : await tokens.GetAsync(cancellationToken);
        var connection = await BrokerConnection.OpenAsync(broker.Host, broker.Port, forwarder, cancellationToken);
        try
        {
            if (settings.Tls is { } tls)
                await StartTlsAsync(connection, tls, broker.Host, cancellationToken);
            return await StartSessionAsync(connection, token, cancellationToken);
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    private async Task StartTlsAsync(
        BrokerConnection connection,
        TlsSettings tls,
        string host,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await connection.StartTlsAsync(tls, host, cancellationToken);
        }
        catch (IOException failure) when (probe is not null && failure is not PortForwardException)
        {
            await probe.ThrowIfPlaintextAsync(cancellationToken);
            throw;
        }
    }

    private async Task<BrokerSession> StartSessionAsync(
        BrokerConnection connection,
        AccessToken? token,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var startedAt = time.GetTimestamp();
            var lifetime = settings.Sasl is { } sasl
                ? await SaslAuthentication.AuthenticateAsync(connection, sasl, token?.Value, cancellationToken)
                : null;
            var versions = await connection.ExchangeAsync(ApiVersionsMessage.InitialRequest, cancellationToken);
            return new BrokerSession(connection, ApiVersionsMessage.ReadResponse(versions))
            {
                HasExpired = () => time.GetElapsedTime(startedAt) >= lifetime * UsableLifetime,
                ExplainFirstFailure = settings.Sasl is null && probe is not null ? probe.ThrowIfSaslAsync : null,
            };
        }
        catch (AuthenticationException failure)
        {
            if (token is not null)
                tokens!.Discard(token);
            throw Explain(failure);
        }
        catch (IOException failure) when (settings.Tls is { } tls && TlsHandshake.IsAlert(failure))
        {
            throw TlsHandshake.ClientCertificateRejected(tls, failure);
        }
    }

    private static ConnectionException Explain(AuthenticationException failure)
    {
        var isMismatch =
            failure.InnerException is KafkaException
            {
                Error.Code: ErrorCode.UnsupportedSaslMechanism or ErrorCode.IllegalSaslState
            };
        var cause = isMismatch ? ConnectionFailure.ProtocolMismatch : ConnectionFailure.AuthenticationFailed;
        return new ConnectionException(cause, failure.Message, failure);
    }
}
