using System.Net.Security;
using System.Security.Cryptography;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Converts <see cref="TlsSettings"/> to the options of a .NET TLS client. Thread-safe.</summary>
public static class TlsClientOptions
{
    /// <summary>
    /// Returns options that verify the certificate and the host name. <see cref="ServerVerifier"/> applies the settings
    /// that change those checks.
    /// </summary>
    /// <param name="host">The name that the server's certificate must have. Null for an HTTP handler.</param>
    /// <exception cref="ConnectionException">A certificate or the key is malformed.</exception>
    public static SslClientAuthenticationOptions Create(TlsSettings tls, string? host = null)
    {
        try
        {
            var options = tls.CaPem is null ? new() : TrustAnchors.CreateOptions(PemCertificates.Parse(tls.CaPem));
            options.TargetHost = host;
            if (tls is { CertificatePem: { } chainPem, KeyPem: { } key })
                options.ClientCertificateContext = PemCertificates.CreateContext(chainPem, key.Reveal());
            return options;
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new ConnectionException(
                ConnectionFailure.InvalidConnection,
                $"cannot load the TLS certificates: {failure.Message}",
                failure
            );
        }
    }
}
