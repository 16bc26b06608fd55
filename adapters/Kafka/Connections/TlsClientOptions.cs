using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Platform.Connections;

namespace GitOpsKafka.Adapters.Kafka.Connections;

/// <summary>Converts <see cref="TlsSettings"/> to the options of a .NET TLS client. Thread-safe.</summary>
public static class TlsClientOptions
{
    /// <param name="host">The name that the server's certificate must have. Null for an HTTP handler.</param>
    /// <exception cref="ConnectionException">A certificate or the key is malformed.</exception>
    public static SslClientAuthenticationOptions Create(TlsSettings tls, string? host = null)
    {
        try
        {
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = host,
                ClientCertificateContext = ReadClientCertificate(tls),
                CertificateChainPolicy = tls.CaPem is null ? null : CreateTrustPolicy(tls.CaPem),
            };
            var ignored = IgnoredErrors(tls);
            if (ignored != SslPolicyErrors.None)
                options.RemoteCertificateValidationCallback = (_, _, _, errors) =>
                    (errors & ~ignored) == SslPolicyErrors.None;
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

    /// <summary>Returns the certificate checks that the user has turned off.</summary>
    internal static SslPolicyErrors IgnoredErrors(TlsSettings tls)
    {
        if (!tls.VerifiesCertificate)
            return SslPolicyErrors.RemoteCertificateNameMismatch | SslPolicyErrors.RemoteCertificateChainErrors;
        return tls.VerifiesHostName ? SslPolicyErrors.None : SslPolicyErrors.RemoteCertificateNameMismatch;
    }

    private static SslStreamCertificateContext? ReadClientCertificate(TlsSettings tls)
    {
        if (tls is not { CertificatePem: { } chainPem, KeyPem: { } key })
            return null;
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(chainPem);
        return SslStreamCertificateContext.Create(ReadLeaf(chainPem, key), chain, offline: true);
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

    private static X509ChainPolicy CreateTrustPolicy(string pem)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPem(pem);
        return policy;
    }
}
