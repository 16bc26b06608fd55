using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Clients.Network;

/// <summary>Loads the PEM certificates of TLS clients and servers. Thread-safe.</summary>
public static class PemCertificates
{
    /// <exception cref="CryptographicException">The text contains no certificate, or a malformed one.</exception>
    public static X509Certificate2Collection Parse(string pem)
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPem(pem);
        return certificates.Count > 0 ? certificates : throw new CryptographicException("no certificate was found");
    }

    /// <summary>Loads the first certificate with its key. The other certificates are its intermediate CAs.</summary>
    /// <exception cref="CryptographicException">A certificate or the key is missing or malformed.</exception>
    /// <exception cref="ArgumentException">The key does not match the certificate.</exception>
    public static SslStreamCertificateContext CreateContext(string chainPem, string keyPem)
    {
        var leaf = X509Certificate2.CreateFromPem(chainPem, keyPem);
        if (OperatingSystem.IsWindows())
        {
            // TLS on Windows cannot use a key that exists only in memory.
            using var inMemory = leaf;
            leaf = X509CertificateLoader.LoadPkcs12(inMemory.Export(X509ContentType.Pkcs12), password: null);
        }

        // Offline mode prevents downloads of intermediates or revocation lists during a handshake.
        return SslStreamCertificateContext.Create(leaf, Parse(chainPem), offline: true);
    }
}
