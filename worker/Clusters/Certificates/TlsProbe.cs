using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Starts a TLS handshake, reads the server's certificate and aborts. It sends no data and trusts no certificate.
/// Thread-safe.
/// </summary>
/// <param name="timeout">The maximum wait for a server.</param>
/// <param name="forwarder">Null if every server is reached directly.</param>
internal sealed class TlsProbe(TimeProvider time, TimeSpan timeout, PortForwarder? forwarder = null) : ITlsProbe
{
    public async Task<string?> ThumbprintAsync(string host, int port, CancellationToken cancellationToken)
    {
        string? thumbprint = null;
        using var timeoutSource = new CancellationTokenSource(timeout, time);
        using var linkedSource = CancellationTokenSource.CreateLinkedTokenSource(
            timeoutSource.Token,
            cancellationToken
        );
        try
        {
            using var connection = new TcpClient();
            var forwarded = forwarder is null ? null : await forwarder.TryConnectAsync(host, port, linkedSource.Token);
            if (forwarded is null)
                await connection.ConnectAsync(host, port, linkedSource.Token);
            await using var stream = new SslStream(forwarded ?? connection.GetStream());
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = host,
                RemoteCertificateValidationCallback = (_, certificate, _, _) =>
                {
                    thumbprint = certificate?.GetCertHashString(HashAlgorithmName.SHA256);
                    return false;
                },
            };
            await stream.AuthenticateAsClientAsync(options, linkedSource.Token);
        }
        catch (Exception failure)
            when (failure is AuthenticationException or IOException or SocketException
                || (failure is OperationCanceledException && !cancellationToken.IsCancellationRequested)
            )
        {
            // Rejecting the certificate also throws, after the thumbprint was recorded. If the server did not respond,
            // the thumbprint stays null.
        }

        return thumbprint;
    }
}
