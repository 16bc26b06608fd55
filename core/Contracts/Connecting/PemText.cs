using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// Validates user-provided certificates and keys, and converts them to the PEM form that both Kafka clients read. Pure.
/// </summary>
public static class PemText
{
    /// <summary>Returns only the certificates of the text.</summary>
    /// <param name="source">Where the text comes from, for error messages.</param>
    /// <exception cref="ConnectionException">The text contains no certificate, or a malformed one.</exception>
    public static string Certificates(string pem, string source)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(pem);
            return certificates.Count > 0
                ? Export(certificates)
                : throw Invalid($"{source} contains no certificate in PEM format");
        }
        catch (CryptographicException failure)
        {
            throw Invalid($"{source} contains a malformed certificate", failure);
        }
        finally
        {
            foreach (var certificate in certificates)
                certificate.Dispose();
        }
    }

    /// <summary>Returns the settings with a client certificate, after checking that the key belongs to it.</summary>
    /// <param name="keyPassword">Null unless the key is encrypted.</param>
    /// <param name="source">Where the texts come from, for error messages.</param>
    /// <exception cref="ConnectionException">The certificate or the key is malformed, or they do not match.</exception>
    public static TlsSettings WithClientCertificate(
        TlsSettings tls,
        string chainPem,
        string keyPem,
        string? keyPassword,
        string source
    )
    {
        var chain = Certificates(chainPem, source);
        var isEncrypted = keyPem.Contains("BEGIN ENCRYPTED PRIVATE KEY", StringComparison.Ordinal);
        try
        {
            using var leaf = isEncrypted
                ? X509Certificate2.CreateFromEncryptedPem(chain, keyPem, keyPassword)
                : X509Certificate2.CreateFromPem(chain, keyPem);
            return tls with { CertificatePem = chain, KeyPem = ExportKey(leaf) };
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            var problem = isEncrypted ? "cannot be decrypted" : "is not an RSA or ECDSA key in PEM format";
            throw Invalid($"the private key in {source} {problem}, or does not match the certificate", failure);
        }
    }

    public static string Export(IEnumerable<X509Certificate2> certificates) =>
        string.Concat(certificates.Select(certificate => certificate.ExportCertificatePem() + "\n"));

    /// <summary>Returns the certificate's private key in PKCS #8 format.</summary>
    /// <exception cref="CryptographicException">The certificate has no RSA or ECDSA private key.</exception>
    public static SensitiveText ExportKey(X509Certificate2 certificate)
    {
        using var key = (AsymmetricAlgorithm?)certificate.GetRSAPrivateKey()
            ?? certificate.GetECDsaPrivateKey()
            ?? throw new CryptographicException("The certificate has no RSA or ECDSA private key.");
        return new SensitiveText(key.ExportPkcs8PrivateKeyPem() + "\n");
    }

    private static ConnectionException Invalid(string message, Exception? cause = null) =>
        new(ConnectionFailure.InvalidConnection, message, cause);
}
