using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Certificates;

/// <summary>
/// The public data of one X.509 certificate. Two instances are equal if their bytes are equal. Immutable.
/// </summary>
public sealed record Certificate
{
    private Certificate(X509Certificate2 certificate)
    {
        Pem = certificate.ExportCertificatePem() + "\n";
        Thumbprint = certificate.GetCertHashString(HashAlgorithmName.SHA256);
        (Subject, Issuer) = (certificate.Subject, certificate.Issuer);
        IsSelfIssued = certificate.SubjectName.RawData.AsSpan().SequenceEqual(certificate.IssuerName.RawData);
        NotBefore = new DateTimeOffset(certificate.NotBefore.ToUniversalTime());
        NotAfter = new DateTimeOffset(certificate.NotAfter.ToUniversalTime());
        PublicKey = Convert.ToHexString(certificate.PublicKey.ExportSubjectPublicKeyInfo());
        KeyId = FindExtension<X509SubjectKeyIdentifierExtension>(certificate)?.SubjectKeyIdentifier
            ?? new X509SubjectKeyIdentifierExtension(certificate.PublicKey, critical: false).SubjectKeyIdentifier!;
        IssuerKeyId = FindExtension<X509AuthorityKeyIdentifierExtension>(certificate)?.KeyIdentifier is { } issuer
            ? Convert.ToHexString(issuer.Span)
            : null;
        var constraints = FindExtension<X509BasicConstraintsExtension>(certificate);
        IsCa = constraints?.CertificateAuthority ?? false;
        CanSignCas = IsCa && (!constraints!.HasPathLengthConstraint || constraints.PathLengthConstraint > 0);
        CanSign = FindExtension<X509KeyUsageExtension>(certificate)?.KeyUsages.HasFlag(X509KeyUsageFlags.KeyCertSign)
            ?? false;
        Names = ReadAlternativeNames(certificate);
    }

    /// <summary>The certificate without its chain, ending with a line feed.</summary>
    public string Pem { get; }

    /// <summary>The SHA-256 hash of the certificate, in hexadecimal.</summary>
    public string Thumbprint { get; }

    public string Subject { get; }

    public string Issuer { get; }

    /// <summary>Whether the issuer and the subject have the same name, as in a root certificate.</summary>
    public bool IsSelfIssued { get; }

    public DateTimeOffset NotBefore { get; }

    public DateTimeOffset NotAfter { get; }

    /// <summary>The SubjectPublicKeyInfo, in hexadecimal.</summary>
    public string PublicKey { get; }

    /// <summary>The subject key identifier, in hexadecimal. It is computed if the certificate has none.</summary>
    public string KeyId { get; }

    /// <summary>The key identifier of the issuing CA, in hexadecimal, or null if the certificate has none.</summary>
    public string? IssuerKeyId { get; }

    public bool IsCa { get; }

    /// <summary>
    /// Whether the certificate may issue CA certificates, because its path length allows an intermediate CA.
    /// </summary>
    public bool CanSignCas { get; }

    /// <summary>Whether the key usage includes keyCertSign.</summary>
    public bool CanSign { get; }

    /// <summary>The subject alternative names (DNS names and IP addresses), in ordinal order.</summary>
    public ImmutableArray<string> Names { get; }

    public TimeSpan Lifetime => NotAfter - NotBefore;

    /// <summary>Returns all certificates in the PEM text, in order. Other PEM blocks are skipped.</summary>
    /// <exception cref="CryptographicException">A certificate block does not contain a valid certificate.</exception>
    public static ImmutableArray<Certificate> ReadAll(string pem)
    {
        var found = ImmutableArray.CreateBuilder<Certificate>();
        for (var rest = pem.AsSpan(); PemEncoding.TryFind(rest, out var block); rest = rest[block.Location.End..])
        {
            if (rest[block.Label] is not "CERTIFICATE")
                continue;
            using var certificate = X509CertificateLoader.LoadCertificate(
                Convert.FromBase64String(rest[block.Base64Data].ToString())
            );
            found.Add(new Certificate(certificate));
        }

        return found.DrainToImmutable();
    }

    /// <summary>
    /// Reads certificates like <see cref="ReadAll"/>, but returns an empty list for unreadable text, so that a damaged
    /// generated certificate is regenerated.
    /// </summary>
    public static ImmutableArray<Certificate> ReadAllOrEmpty(string? pem)
    {
        try
        {
            return pem is null ? [] : ReadAll(pem);
        }
        catch (CryptographicException)
        {
            return [];
        }
    }

    public bool Equals(Certificate? other) => other?.Thumbprint == Thumbprint;

    public override int GetHashCode() => Thumbprint.GetHashCode(StringComparison.Ordinal);

    public override string ToString() => $"{Subject} until {NotAfter:yyyy-MM-ddTHH:mm:ssZ}";

    internal static Certificate From(X509Certificate2 certificate) => new(certificate);

    private static TExtension? FindExtension<TExtension>(X509Certificate2 certificate)
        where TExtension : X509Extension => certificate.Extensions.OfType<TExtension>().FirstOrDefault();

    private static ImmutableArray<string> ReadAlternativeNames(X509Certificate2 certificate) =>
        FindExtension<X509SubjectAlternativeNameExtension>(certificate) is { } names
            ?
            [
                .. names
                    .EnumerateDnsNames()
                    .Concat(names.EnumerateIPAddresses().Select(address => address.ToString()))
                    .Order(StringComparer.Ordinal),
            ]
            : [];
}
