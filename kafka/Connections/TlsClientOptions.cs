using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Contracts;
using GitOpsKafka.Network;

namespace GitOpsKafka.Kafka.Connections;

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
            var options = tls.CaPem is null ? new() : TrustAnchors.CreateOptions(ReadCertificates(tls.CaPem));
            options.TargetHost = host;
            options.ClientCertificateContext = ReadClientCertificate(tls);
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

    private static SslStreamCertificateContext? ReadClientCertificate(TlsSettings tls)
    {
        if (tls is not { CertificatePem: { } chainPem, KeyPem: { } key })
            return null;
        return SslStreamCertificateContext.Create(ReadLeaf(chainPem, key), ReadCertificates(chainPem), offline: true);
    }

    private static X509Certificate2 ReadLeaf(string chainPem, SensitiveText key)
    {
        var certificate = X509Certificate2.CreateFromPem(chainPem, key.Reveal());
        if (!OperatingSystem.IsWindows())
            return certificate;
        // TLS on Windows cannot use a key that exists only in memory.
        using (certificate)
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
    }

    private static X509Certificate2Collection ReadCertificates(string pem)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        return certificates;
    }
}
