using System.Net.Sockets;
using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Finds out why a broker closed a connection without a response. Kafka does that to a client with the wrong protocol,
/// and so does a load balancer without a backend. The probe sends no password and no token. Thread-safe.
/// </summary>
internal sealed class ListenerProbe(BrokerView broker, TlsSettings? tls, IPortForwarder? forwarder)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <exception cref="ConnectionException">The listener responds without TLS.</exception>
    public async Task ThrowIfPlaintextAsync(CancellationToken cancellationToken)
    {
        if (await TryHandshakeAsync(security: null, cancellationToken) is not null)
            throw Mismatch("the listener does not use TLS; turn TLS off, or use the port of a TLS listener");
    }

    /// <exception cref="ConnectionException">The listener requires SASL.</exception>
    public async Task ThrowIfSaslAsync(CancellationToken cancellationToken)
    {
        if (await TryHandshakeAsync(tls, cancellationToken) is (ErrorCode.UnsupportedSaslMechanism, var mechanisms))
            throw Mismatch($"the listener requires SASL; authenticate with {string.Join(" or ", mechanisms)}");
    }

    /// <summary>Requests a mechanism that does not exist, to which every kind of listener responds.</summary>
    /// <returns>Null if the probe failed too, in which case the caller reports the original failure.</returns>
    private async Task<(ErrorCode Error, List<string> Mechanisms)?> TryHandshakeAsync(
        TlsSettings? security,
        CancellationToken cancellationToken
    )
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(Timeout);
        try
        {
            using var connection = await BrokerConnection.OpenAsync(
                broker.Host,
                broker.Port,
                forwarder,
                deadline.Token
            );
            if (security is not null)
                await connection.StartTlsAsync(security, broker.Host, deadline.Token);
            return SaslMessage.ParseHandshake(
                await connection.ExchangeAsync(SaslMessage.Handshake("PROBE"), deadline.Token)
            );
        }
        catch (Exception failure)
            when (failure is IOException or SocketException or ConnectionException or OperationCanceledException)
        {
            return null;
        }
    }

    private static ConnectionException Mismatch(string message) => new(ConnectionFailure.ProtocolMismatch, message);
}
