using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The CAs that are trusted for a Git server instead of the system's trust store. The server's certificate chain must
/// have one of them. Revocation is not checked, because private CAs rarely publish it. Thread-safe.
/// </summary>
internal sealed class ServerTrust(X509Certificate2Collection trusted)
{
    /// <summary>Reads the CA certificates from a PEM file.</summary>
    /// <exception cref="DesiredSourceException">The file cannot be read or contains no certificate.</exception>
    public static ServerTrust Read(string caFile) =>
        Load(caFile, caCertificates => caCertificates.ImportFromPemFile(caFile));

    /// <summary>Parses CA certificates in PEM format.</summary>
    /// <param name="location">The origin of the text, for messages.</param>
    /// <exception cref="DesiredSourceException">The text contains no certificate.</exception>
    public static ServerTrust Parse(string pem, string location) =>
        Load(location, caCertificates => caCertificates.ImportFromPem(pem));

    public SslClientAuthenticationOptions ToOptions() => TrustAnchors.CreateOptions(trusted);

    private static ServerTrust Load(string location, Action<X509Certificate2Collection> import)
    {
        try
        {
            var caCertificates = new X509Certificate2Collection();
            import(caCertificates);
            return caCertificates.Count > 0
                ? new ServerTrust(caCertificates)
                : throw InvalidCertificates(location, "no certificate was found", null);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw InvalidCertificates(location, failure.Message, failure);
        }
    }

    private static DesiredSourceException InvalidCertificates(string location, string problem, Exception? inner) =>
        new(
            GitReason.CertificateInvalid,
            $"the CA certificates in \"{location}\" cannot be used: {problem}: provide certificates in PEM format",
            inner
        );
}
