using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Reconciler.Git.Fetching;

/// <summary>
/// The CAs that are trusted for a Git server instead of the system's trust store. The server's certificate chain must
/// have one of them. Revocation is not checked, because private CAs rarely publish it. Thread-safe.
/// </summary>
internal sealed class ServerTrust(X509Certificate2Collection trusted)
{
    /// <summary>Reads the CA certificates from a PEM file.</summary>
    /// <exception cref="DesiredSourceException">The file cannot be read or contains no certificate.</exception>
    public static ServerTrust Read(string caFile) => Load(caFile, () => File.ReadAllText(caFile));

    /// <summary>Parses CA certificates in PEM format.</summary>
    /// <param name="location">The origin of the text, for messages.</param>
    /// <exception cref="DesiredSourceException">The text contains no certificate.</exception>
    public static ServerTrust Parse(string pem, string location) => Load(location, () => pem);

    public SslClientAuthenticationOptions ToOptions() => TrustAnchors.CreateOptions(trusted);

    private static ServerTrust Load(string location, Func<string> readPem)
    {
        try
        {
            return new ServerTrust(PemCertificates.Parse(readPem()));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new DesiredSourceException(
                GitReason.CertificateInvalid,
                $"the CA certificates in \"{location}\" cannot be used: {failure.Message}: "
                    + "provide certificates in PEM format",
                failure
            );
        }
    }
}
