using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Clients.Network;

/// <summary>
/// Pins a TLS server to a random token that its clients also have. The name in the server's certificate is an HMAC of
/// its public key, so a client sends the token only to a server that already knows it. No CA is involved, and nothing
/// expires. Thread-safe. See decision 0046.
/// </summary>
public static class TokenCertificates
{
    /// <summary>Creates a self-signed certificate with a new key.</summary>
    public static X509Certificate2 Create(string token)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(SubjectOf(new PublicKey(key), token), key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(1000));
    }

    /// <summary>Returns the options of a client that accepts only a certificate for this token.</summary>
    public static SslClientAuthenticationOptions ClientOptions(string token) =>
        new()
        {
            RemoteCertificateValidationCallback = (_, presented, _, _) =>
                presented is X509Certificate2 certificate
                && CryptographicOperations.FixedTimeEquals(
                    Encoding.UTF8.GetBytes(certificate.Subject),
                    Encoding.UTF8.GetBytes(SubjectOf(certificate.PublicKey, token))
                ),
            // The chain is irrelevant, so it must neither load the CAs of the system nor download an issuer.
            CertificateChainPolicy = new X509ChainPolicy
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
        };

    private static string SubjectOf(PublicKey key, string token) =>
        $"CN={Convert.ToHexStringLower(HMACSHA256.HashData(Encoding.UTF8.GetBytes(token), key.ExportSubjectPublicKeyInfo()))}";
}
