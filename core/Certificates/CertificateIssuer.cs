using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Core.Certificates;

/// <summary>
/// Issues node and client certificates, each with a new ECDSA P-256 key. Its only impurity is the system's random
/// number generator.
/// </summary>
public static class CertificateIssuer
{
    private static readonly Oid ServerAuthentication = new("1.3.6.1.5.5.7.3.1");

    private static readonly Oid ClientAuthentication = new("1.3.6.1.5.5.7.3.2");

    /// <summary>
    /// Issues a node certificate, which the node uses as a server and as a client of other nodes. The subject is only
    /// a common name.
    /// </summary>
    /// <param name="crossSigned">
    /// The cross-signed CA certificate to append to the chain. See <see cref="CertificateAuthority.CrossSign"/>.
    /// </param>
    public static IssuedCertificate ForNode(
        CertificateAuthority ca,
        Certificate? crossSigned,
        NodeNames node,
        TimeSpan lifetime,
        DateTimeOffset now
    ) =>
        Issue(
            ca,
            crossSigned,
            DistinguishedNames.Shorten(node.CommonName ?? node.Pod),
            node.Names,
            [ServerAuthentication, ClientAuthentication],
            lifetime,
            now
        );

    /// <summary>Issues a client certificate, whose principal is <c>User:CN=…</c>.</summary>
    /// <exception cref="ArgumentException">The principal is empty or longer than 64 characters.</exception>
    public static IssuedCertificate ForClient(
        CertificateAuthority ca,
        Certificate? crossSigned,
        string principal,
        TimeSpan lifetime,
        DateTimeOffset now
    ) => Issue(ca, crossSigned, principal, [], [ClientAuthentication], lifetime, now);

    /// <summary>
    /// Returns the names as they appear in a certificate: without duplicates, with IP addresses in their short form,
    /// and in ordinal order.
    /// </summary>
    public static ImmutableArray<string> NormalizeNames(IEnumerable<string> names) =>
        [
            .. names
                .Select(name =>
                    IPAddress.TryParse(name, out var address) ? address.ToString() : name.ToLowerInvariant()
                )
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    private static IssuedCertificate Issue(
        CertificateAuthority ca,
        Certificate? crossSigned,
        string commonName,
        ImmutableArray<string> names,
        OidCollection usages,
        TimeSpan lifetime,
        DateTimeOffset now
    )
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(
            DistinguishedNames.FromCommonName(commonName),
            key,
            HashAlgorithmName.SHA256
        );
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForEndEntity(critical: true));
        request.CertificateExtensions.Add(
            new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true)
        );
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(usages, critical: false));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        if (!names.IsEmpty)
            request.CertificateExtensions.Add(AlternativeNames(names));
        var certificate = ca.Sign(request, now - CertificateAuthority.ClockSkew, now + lifetime);
        return new IssuedCertificate(
            new PrivateKeyPem(key.ExportPkcs8PrivateKeyPem() + "\n"),
            [
                certificate,
                .. ca.Chain,
                .. crossSigned is not null && crossSigned.NotAfter > now
                    ? [crossSigned]
                    : Enumerable.Empty<Certificate>(),
            ]
        );
    }

    private static X509Extension AlternativeNames(ImmutableArray<string> names)
    {
        var builder = new SubjectAlternativeNameBuilder();
        foreach (var name in NormalizeNames(names))
        {
            if (IPAddress.TryParse(name, out var address))
                builder.AddIpAddress(address);
            else
                builder.AddDnsName(name);
        }

        return builder.Build();
    }
}
