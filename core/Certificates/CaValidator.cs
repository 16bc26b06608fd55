namespace GitOpsKafka.Core.Certificates;

/// <summary>Validates that a certificate and a key form a usable CA, and reports every problem. Pure.</summary>
internal static class CaValidator
{
    /// <summary>The code for an expired CA, a problem that arises with time alone.</summary>
    public const string ExpiredCode = "CERT-006";

    /// <summary>
    /// The code for a CA that is not valid yet. This problem resolves itself with time, or indicates a wrong clock.
    /// </summary>
    public const string NotYetValidCode = "CERT-008";

    public static IEnumerable<CertificateProblem> Validate(
        Certificate certificate,
        PrivateKeyPem? key,
        DateTimeOffset now,
        string fileName
    ) => CheckKey(certificate, key, fileName).Concat(CheckCertificate(certificate, now));

    private static IEnumerable<CertificateProblem> CheckKey(
        Certificate certificate,
        PrivateKeyPem? key,
        string fileName
    )
    {
        using var signingKey = key is null ? null : SigningKey.TryRead(key);
        if (signingKey is null)
            yield return new(
                "CERT-002",
                $"{fileName}.key has no readable private key: provide an unencrypted ECDSA or RSA key in PEM format "
                    + "(PKCS#8, PKCS#1 or SEC1)"
            );
        else if (signingKey.PublicKey != certificate.PublicKey)
            yield return new(
                "CERT-003",
                $"{fileName}.key does not match the first certificate in {fileName}.crt ({certificate.Subject}): "
                    + "provide the key of that certificate, or put the matching certificate first"
            );
        else if (signingKey.IsTooShort)
            yield return new(
                "CERT-007",
                $"the RSA key of {certificate.Subject} is too short: "
                    + $"provide a key with at least {SigningKey.MinRsaBits} bits"
            );
    }

    private static IEnumerable<CertificateProblem> CheckCertificate(Certificate certificate, DateTimeOffset now)
    {
        if (!certificate.IsCa)
            yield return new(
                "CERT-004",
                $"{certificate.Subject} is not a CA certificate: its basic constraints must include CA:TRUE"
            );
        if (!certificate.CanSign)
            yield return new(
                "CERT-005",
                $"{certificate.Subject} cannot sign certificates: its key usage must include keyCertSign"
            );
        if (certificate.NotAfter <= now)
            yield return new(
                ExpiredCode,
                $"{certificate.Subject} expired at {certificate.NotAfter:yyyy-MM-ddTHH:mm:ssZ}: "
                    + "provide a valid certificate"
            );
        if (certificate.NotBefore > now)
            yield return new(
                NotYetValidCode,
                $"{certificate.Subject} is not valid before {certificate.NotBefore:yyyy-MM-ddTHH:mm:ssZ}"
            );
    }
}
