using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Performs the TLS handshake with a broker, and names the cause of its failure. Thread-safe.</summary>
internal static class TlsHandshake
{
    /// <exception cref="ConnectionException">One side rejected the certificate or the protocol of the other.</exception>
    /// <exception cref="IOException">The connection broke.</exception>
    public static async Task PerformAsync(
        SslStream stream,
        TlsSettings tls,
        string host,
        CancellationToken cancellationToken
    )
    {
        var options = TlsClientOptions.Create(tls, host);
        var verifier = new ServerVerifier(tls, options, "broker", host);
        var hasServerCertificate = false;
        string? problem = null;
        options.RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
        {
            hasServerCertificate = true;
            problem = verifier.FindProblem(certificate, chain, errors);
            return problem is null;
        };
        try
        {
            await stream.AuthenticateAsClientAsync(options, cancellationToken);
        }
        catch (AuthenticationException failure) when (problem is not null)
        {
            throw new ConnectionException(ConnectionFailure.CertificateUntrusted, problem, failure);
        }
        catch (AuthenticationException failure) when (hasServerCertificate || IsAboutCertificate(failure))
        {
            throw ClientCertificateRejected(tls, failure);
        }
        catch (AuthenticationException failure)
        {
            throw new ConnectionException(
                ConnectionFailure.ProtocolMismatch,
                $"the TLS handshake failed: {failure.GetBaseException().Message}; check that the listener uses TLS",
                failure
            );
        }
    }

    /// <summary>
    /// Returns whether a read failed on a TLS alert, and not on the transport. With TLS 1.3, a broker rejects the client
    /// certificate only after the client has completed its handshake.
    /// </summary>
    public static bool IsAlert(IOException failure) =>
        failure is not PortForwardException
        && failure.InnerException is not (null or SocketException or IOException or ConnectionException);

    public static ConnectionException ClientCertificateRejected(TlsSettings tls, Exception cause)
    {
        var problem = tls.CertificatePem is null
            ? "the broker requires a client certificate; use mTLS or another listener"
            : "the broker rejected the client certificate; check its issuer and its expiry date";
        var message = $"{problem} ({cause.GetBaseException().Message})";
        return new ConnectionException(ConnectionFailure.AuthenticationFailed, message, cause);
    }

    /// <summary>With TLS 1.2, the broker's alert can arrive before .NET has validated the broker's certificate.</summary>
    private static bool IsAboutCertificate(AuthenticationException failure) =>
        failure.GetBaseException().Message.Contains("certificate", StringComparison.OrdinalIgnoreCase);
}
