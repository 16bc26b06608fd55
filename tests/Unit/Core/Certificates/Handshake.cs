using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>Performs a real mutual TLS 1.3 handshake over loopback, and sends one byte in each direction.</summary>
internal static class Handshake
{
    /// <summary>
    /// The contexts by keystore, because parsing a key and building its chain is slow. Session resumption is off, so
    /// every handshake still exchanges and verifies both certificates.
    /// </summary>
    private static readonly ConcurrentDictionary<string, SslStreamCertificateContext> Contexts = new(
        StringComparer.Ordinal
    );

    /// <summary>Attempts a handshake between the server and the client.</summary>
    /// <param name="serverTrust">
    /// The PEM certificates of the CAs that the server accepts as issuers of client certificates.
    /// </param>
    /// <param name="host">The host name that the client connects to.</param>
    /// <returns>Null if the handshake succeeded, otherwise the reason for the failure.</returns>
    public static async Task<string?> TryAsync(
        IssuedCertificate server,
        string serverTrust,
        IssuedCertificate? client,
        string clientTrust,
        string host,
        DateTimeOffset now
    )
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(20));
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var clientConnection = new TcpClient();
        await clientConnection.ConnectAsync((IPEndPoint)listener.LocalEndpoint, timeout.Token);
        using var serverConnection = await listener.AcceptTcpClientAsync(timeout.Token);
        // Otherwise the single byte can wait for the delayed acknowledgment of the handshake.
        clientConnection.NoDelay = true;
        serverConnection.NoDelay = true;

        var serverResult = ServeAsync(serverConnection, server, serverTrust, now, timeout.Token);
        var clientResult = ConnectAsync(clientConnection, client, clientTrust, host, now, timeout.Token);
        var reasons = await Task.WhenAll(clientResult, serverResult);

        // Prefer the error of the side that rejected the certificate. The other side only lost the connection.
        return reasons
            .Where(reason => reason is not null)
            .OrderBy(reason => !reason!.Contains("RemoteCertificate", StringComparison.Ordinal))
            .FirstOrDefault();
    }

    private static async Task<string?> ServeAsync(
        TcpClient connection,
        IssuedCertificate server,
        string trust,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var errors = SslPolicyErrors.None;
        try
        {
            await using var stream = new SslStream(connection.GetStream());
            await stream.AuthenticateAsServerAsync(
                new SslServerAuthenticationOptions
                {
                    ServerCertificateContext = GetContext(server),
                    AllowTlsResume = false,
                    ClientCertificateRequired = true,
                    EnabledSslProtocols = SslProtocols.Tls13,
                    CertificateChainPolicy = CreateChainPolicy(trust, now),
                    RemoteCertificateValidationCallback = (_, _, _, policyErrors) =>
                        (errors = policyErrors) == SslPolicyErrors.None,
                },
                cancellationToken
            );
            await stream.ReadExactlyAsync(new byte[1], cancellationToken);
            await stream.WriteAsync(new byte[1], cancellationToken);
            return null;
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException)
        {
            connection.Close();
            return $"server: {(errors == SslPolicyErrors.None ? failure.Message : errors.ToString())}";
        }
    }

    private static async Task<string?> ConnectAsync(
        TcpClient connection,
        IssuedCertificate? client,
        string trust,
        string host,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var errors = SslPolicyErrors.None;
        try
        {
            await using var stream = new SslStream(connection.GetStream());
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = host,
                    EnabledSslProtocols = SslProtocols.Tls13,
                    ClientCertificateContext = client is null ? null : GetContext(client),
                    AllowTlsResume = false,
                    CertificateChainPolicy = CreateChainPolicy(trust, now),
                    RemoteCertificateValidationCallback = (_, _, _, policyErrors) =>
                        (errors = policyErrors) == SslPolicyErrors.None,
                },
                cancellationToken
            );
            await stream.WriteAsync(new byte[1], cancellationToken);
            await stream.ReadExactlyAsync(new byte[1], cancellationToken);
            return null;
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException)
        {
            connection.Close();
            return $"client: {(errors == SslPolicyErrors.None ? failure.Message : errors.ToString())}";
        }
    }

    private static SslStreamCertificateContext GetContext(IssuedCertificate issued) =>
        Contexts.GetOrAdd(issued.RevealKeystore(), static (_, certificate) => CreateContext(certificate), issued);

    private static SslStreamCertificateContext CreateContext(IssuedCertificate issued) =>
        SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPem(issued.Certificate.Pem, issued.Key.Reveal()),
            ParseCertificates(string.Concat(issued.Chain.Skip(1).Select(certificate => certificate.Pem))),
            offline: true
        );

    private static X509ChainPolicy CreateChainPolicy(string trust, DateTimeOffset now)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            VerificationTime = now.LocalDateTime,
        };
        policy.CustomTrustStore.AddRange(ParseCertificates(trust));
        return policy;
    }

    private static X509Certificate2Collection ParseCertificates(string pem)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        return certificates;
    }
}
