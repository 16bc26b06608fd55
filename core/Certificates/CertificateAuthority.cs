using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Certificates;

/// <summary>A CA certificate and its private key. Immutable. Its string form never contains the key.</summary>
public sealed class CertificateAuthority
{
    /// <summary>How far the clocks of nodes and clients may lag.</summary>
    internal static readonly TimeSpan ClockSkew = TimeSpan.FromMinutes(5);

    private CertificateAuthority(ImmutableArray<Certificate> certificates, PrivateKeyPem key) =>
        (Certificates, Key) = (certificates, key);

    /// <summary>
    /// The CA's own certificate, followed by any intermediate and root certificates that were provided.
    /// </summary>
    public ImmutableArray<Certificate> Certificates { get; }

    public Certificate Certificate => Certificates[0];

    public PrivateKeyPem Key { get; }

    /// <summary>
    /// The certificates to send with an issued certificate, for peers that trust only the root. These are all
    /// certificates except the roots.
    /// </summary>
    public IEnumerable<Certificate> Chain => Certificates.Where(certificate => !certificate.IsSelfIssued);

    public string CertificatesPem => string.Concat(Certificates.Select(certificate => certificate.Pem));

    /// <summary>
    /// Generates a self-signed CA with ECDSA P-256 and SHA-256. The path length is 1 instead of 0, so that the CA can
    /// cross-sign its successor (<see cref="CrossSign"/>). Peers that trust only the old CA then accept the
    /// certificates of the new CA.
    /// </summary>
    /// <param name="name">The common name, up to 64 characters.</param>
    public static CertificateAuthority Create(string name, TimeSpan lifetime, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(DistinguishedNames.FromCommonName(name), key, HashAlgorithmName.SHA256);
        AddCaExtensions(request, pathLength: 1);
        using var certificate = request.CreateSelfSigned(now - ClockSkew, now + lifetime);
        return new CertificateAuthority(
            [Certificate.From(certificate)],
            new PrivateKeyPem(key.ExportPkcs8PrivateKeyPem() + "\n")
        );
    }

    /// <summary>Reads and validates a generated or user-provided CA.</summary>
    /// <param name="certificates">
    /// PEM text with the CA's own certificate first, followed by the rest of the chain in any order.
    /// </param>
    /// <param name="key">
    /// An unencrypted PEM key in PKCS#8, PKCS#1 or SEC1 format: ECDSA, or RSA with at least 2048 bits.
    /// </param>
    /// <param name="fileName">The name of both files without the extension, for the messages.</param>
    public static CaReadResult Read(
        string? certificates,
        PrivateKeyPem? key,
        DateTimeOffset now,
        string fileName = "ca"
    )
    {
        ImmutableArray<Certificate> parsed;
        try
        {
            parsed = Certificate.ReadAll(certificates ?? "");
        }
        catch (CryptographicException)
        {
            return Unreadable(
                "contains a PEM block that is not a valid certificate: provide the certificates in PEM format"
            );
        }

        if (parsed.IsEmpty)
            return Unreadable("contains no certificate in PEM format");
        ImmutableArray<CertificateProblem> problems = [.. CaValidator.Validate(parsed[0], key, now, fileName)];
        return problems.IsEmpty
            ? new CaReadResult.Usable(new CertificateAuthority(parsed, key!))
            : new CaReadResult.Unusable(problems, parsed);

        CaReadResult.Unusable Unreadable(string problem) => new([new("CERT-001", $"{fileName}.crt {problem}")], []);
    }

    /// <summary>
    /// Issues a cross-signed certificate for the key of another CA. If a server sends it with its chain, peers that
    /// trust only this CA accept the certificates of the other CA.
    /// </summary>
    /// <returns>
    /// Null if cross-signing is impossible or useless: this CA may not sign CAs, or the successor has the same key or
    /// is not a root.
    /// </returns>
    public Certificate? CrossSign(CertificateAuthority successor, DateTimeOffset now)
    {
        if (!CanCrossSign(successor, now))
            return null;
        using var subject = X509Certificate2.CreateFromPem(successor.Certificate.Pem);
        var request = new CertificateRequest(subject.SubjectName, subject.PublicKey, HashAlgorithmName.SHA256);
        AddCaExtensions(request, pathLength: 0);
        return Sign(request, now - ClockSkew, successor.Certificate.NotAfter);
    }

    /// <summary>
    /// Returns whether peers that trust only this CA accept the successor's certificates, because this CA can
    /// cross-sign the successor or has the same name and key.
    /// </summary>
    internal bool CanAnchor(CertificateAuthority successor, DateTimeOffset now) =>
        CanCrossSign(successor, now)
        || (
            successor.Certificate.PublicKey == Certificate.PublicKey
            && successor.Certificate.Subject == Certificate.Subject
        );

    private bool CanCrossSign(CertificateAuthority successor, DateTimeOffset now) =>
        Certificate.CanSignCas
        && Certificate.NotAfter > now
        && successor.Certificate.IsSelfIssued
        && successor.Certificate.PublicKey != Certificate.PublicKey
        && successor.Certificate.Subject != Certificate.Subject;

    /// <summary>Signs a certificate request. The certificate expires no later than this CA.</summary>
    internal Certificate Sign(CertificateRequest request, DateTimeOffset notBefore, DateTimeOffset notAfter)
    {
        using var issuer = X509Certificate2.CreateFromPem(Certificate.Pem);
        using var key = SigningKey.TryRead(Key)
            ?? throw new InvalidOperationException($"The private key of {Certificate.Subject} can no longer be read.");
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(Convert.FromHexString(Certificate.KeyId))
        );
        var serial = RandomNumberGenerator.GetBytes(16);
        // A serial number must be positive and nonzero (RFC 5280, 4.1.2.2).
        serial[0] = (byte)((serial[0] & 0x7F) | 0x40);
        var start = notBefore > Certificate.NotBefore ? notBefore : Certificate.NotBefore;
        using var signed = request.Create(
            issuer.SubjectName,
            key.Generator,
            start,
            Earlier(notAfter, Certificate.NotAfter),
            serial
        );
        return Certificate.From(signed);
    }

    /// <summary>
    /// Returns whether a new certificate would expire later. Renewal is pointless if the CA's expiry would end the new
    /// certificate just as early.
    /// </summary>
    internal bool CanExtend(Certificate current, DateTimeOffset newExpiry) =>
        Earlier(newExpiry, Certificate.NotAfter) - current.NotAfter >= TimeSpan.FromSeconds(1);

    public override string ToString() => Certificate.ToString();

    private static DateTimeOffset Earlier(DateTimeOffset first, DateTimeOffset second) =>
        first < second ? first : second;

    private static void AddCaExtensions(CertificateRequest request, int pathLength)
    {
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(pathLength));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, critical: true)
        );
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
    }
}
