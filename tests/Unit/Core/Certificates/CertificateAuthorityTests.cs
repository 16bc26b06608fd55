using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

public sealed class CertificateAuthorityTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    [Fact]
    public void New_CA_is_a_root_that_can_sign_certificates()
    {
        var ca = CertificateAuthority.Create("orders cluster CA v1", 5 * Year, Now);

        using var certificate = X509Certificate2.CreateFromPem(ca.Certificate.Pem);
        Assert.Equal("CN=orders cluster CA v1", certificate.Subject);
        Assert.Equal("1.2.840.10045.4.3.2", certificate.SignatureAlgorithm.Value);
        Assert.Equal(256, certificate.GetECDsaPublicKey()!.KeySize);
        var constraints = certificate.Extensions.OfType<X509BasicConstraintsExtension>().Single();
        Assert.True(
            constraints
                is {
                    Critical: true,
                    CertificateAuthority: true,
                    HasPathLengthConstraint: true,
                    PathLengthConstraint: 1
                }
        );
        var usage = certificate.Extensions.OfType<X509KeyUsageExtension>().Single();
        Assert.True(usage.Critical);
        Assert.Equal(X509KeyUsageFlags.KeyCertSign | X509KeyUsageFlags.CrlSign, usage.KeyUsages);
        Assert.Equal(
            ca.Certificate.KeyId,
            certificate.Extensions.OfType<X509SubjectKeyIdentifierExtension>().Single().SubjectKeyIdentifier
        );
        Assert.Equal(Now + (5 * Year), ca.Certificate.NotAfter);
        Assert.Equal(Now - TimeSpan.FromMinutes(5), ca.Certificate.NotBefore);
    }

    [Theory]
    [InlineData("ec", "pkcs8")]
    [InlineData("ec", "sec1")]
    [InlineData("rsa", "pkcs8")]
    [InlineData("rsa", "pkcs1")]
    public async Task User_provided_CA_issues_certificates_that_TLS_accepts(string algorithm, string keyFormat)
    {
        var (certificates, key) = CreateUserProvidedCa(algorithm, keyFormat);

        var ca = AssertUsable(CertificateAuthority.Read(certificates, new PrivateKeyPem(key), Now));
        var leaf = CertificateIssuer.ForNode(ca, null, CertificateHarness.Node(0), Year, Now);

        Assert.Null(
            await Handshake.TryAsync(leaf, certificates, leaf, certificates, "orders-bootstrap.streaming.svc", Now)
        );
    }

    [Fact]
    public async Task Intermediate_CA_includes_its_own_certificate_in_the_chain()
    {
        var root = CertificateAuthority.Create("Example root", 5 * Year, Now);
        var (certificate, key) = CreateUserProvidedCa("ec", "pkcs8", root);

        var ca = AssertUsable(
            CertificateAuthority.Read(certificate + root.CertificatesPem, new PrivateKeyPem(key), Now)
        );
        var leaf = CertificateIssuer.ForNode(ca, null, CertificateHarness.Node(0), Year, Now);

        Assert.Equal<Certificate>([leaf.Certificate, ca.Certificate], leaf.Chain);
        Assert.Null(
            await Handshake.TryAsync(
                leaf,
                root.CertificatesPem,
                leaf,
                root.CertificatesPem,
                "orders-bootstrap.streaming.svc",
                Now
            )
        );
    }

    [Fact]
    public void All_problems_are_reported_together()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=orders", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(Now - Year, Now - TimeSpan.FromDays(1));
        using var otherKey = ECDsa.Create();

        var problems = ReadProblems(certificate.ExportCertificatePem(), otherKey.ExportPkcs8PrivateKeyPem());

        Assert.Equal(["CERT-003", "CERT-004", "CERT-005", "CERT-006"], problems.Select(problem => problem.Code));
        Assert.Contains("expired at 2026-02-28T12:00:00Z", problems[3].Message);
    }

    [Fact]
    public void Invalid_certificate_and_invalid_or_weak_key_are_rejected()
    {
        var (certificate, _) = CreateUserProvidedCa("ec", "pkcs8");
        using var encryptedKey = ECDsa.Create();
        var encrypted = encryptedKey.ExportEncryptedPkcs8PrivateKeyPem(
            "secret",
            new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1000)
        );
        using var @short = RSA.Create(1024);

        Assert.Equal("CERT-001", Assert.Single(ReadProblems(null, "")).Code);
        Assert.Equal("CERT-001", Assert.Single(ReadProblems("hello", "")).Code);
        Assert.Equal(
            "CERT-001",
            Assert.Single(ReadProblems("-----BEGIN CERTIFICATE-----\naGVsbG8=\n-----END CERTIFICATE-----", "")).Code
        );
        Assert.Equal("CERT-002", Assert.Single(ReadProblems(certificate, null)).Code);
        Assert.Equal(
            "CERT-002",
            Assert
                .Single(ReadProblems(certificate, "-----BEGIN PRIVATE KEY-----\naGVsbG8=\n-----END PRIVATE KEY-----"))
                .Code
        );
        Assert.Equal("CERT-002", Assert.Single(ReadProblems(certificate, encrypted)).Code);
        var request = new CertificateRequest("CN=orders", @short, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        using var weak = request.CreateSelfSigned(Now - Year, Now + Year);
        Assert.Contains(ReadProblems(weak.ExportCertificatePem(), @short.ExportPkcs8PrivateKeyPem()), problem =>
            problem.Code == "CERT-007"
        );
    }

    [Fact]
    public void CA_that_is_not_valid_yet_is_rejected()
    {
        var ca = CertificateAuthority.Create("orders", Year, Now + TimeSpan.FromDays(1));

        Assert.Equal("CERT-008", Assert.Single(ReadProblems(ca.CertificatesPem, ca.Key.Reveal())).Code);
    }

    [Fact]
    public void ToString_never_exposes_a_private_key()
    {
        var ca = CertificateAuthority.Create("orders", Year, Now);
        var leaf = CertificateIssuer.ForNode(ca, null, CertificateHarness.Node(0), Year, Now);
        object[] printed =
        [
            ca,
            ca.Key,
            leaf,
            new CaReadResult.Usable(ca),
            new CertificateStep.MakeAuthority(CaKind.Cluster, ca),
            new CertificateStep.PrepareAuthority(CaKind.Cluster, ca, null, "a rotation was requested"),
            .. ReadProblems(ca.CertificatesPem, leaf.Key.Reveal()),
        ];

        foreach (var key in new[] { ca.Key, leaf.Key })
        {
            var secret = key.Reveal().Split('\n')[1];
            Assert.All(printed, value => Assert.DoesNotContain(secret, value.ToString()));
            Assert.All(printed, value => Assert.DoesNotContain("BEGIN", value.ToString()));
        }
    }

    internal static (string Certificates, string Key) CreateUserProvidedCa(
        string algorithm,
        string keyFormat,
        CertificateAuthority? root = null,
        int? pathLength = null
    )
    {
        using AsymmetricAlgorithm key =
            algorithm == "ec" ? ECDsa.Create(ECCurve.NamedCurves.nistP384) : RSA.Create(2048);
        var request = key is ECDsa ec
            ? new CertificateRequest("CN=Example CA, O=Example", ec, HashAlgorithmName.SHA256)
            : new CertificateRequest(
                "CN=Example CA, O=Example",
                (RSA)key,
                HashAlgorithmName.SHA256,
                RSASignaturePadding.Pkcs1
            );
        request.CertificateExtensions.Add(
            new X509BasicConstraintsExtension(true, pathLength is not null, pathLength ?? 0, true)
        );
        request.CertificateExtensions.Add(new X509KeyUsageExtension(X509KeyUsageFlags.KeyCertSign, true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, false));
        using var selfSigned = root is null ? request.CreateSelfSigned(Now - TimeSpan.FromDays(1), Now + Year) : null;
        var certificate = selfSigned?.ExportCertificatePem() + "\n" ?? "";
        if (root is not null)
            certificate = root.Sign(request, Now - TimeSpan.FromMinutes(1), Now + Year).Pem;
        var keyPem = keyFormat switch
        {
            "sec1" => ((ECDsa)key).ExportECPrivateKeyPem(),
            "pkcs1" => ((RSA)key).ExportRSAPrivateKeyPem(),
            _ => key.ExportPkcs8PrivateKeyPem(),
        };
        return (certificate, keyPem);
    }

    private static CertificateAuthority AssertUsable(CaReadResult result) =>
        Assert.IsType<CaReadResult.Usable>(result).Ca;

    private static System.Collections.Immutable.ImmutableArray<CertificateProblem> ReadProblems(
        string? certificates,
        string? key
    ) =>
        Assert
            .IsType<CaReadResult.Unusable>(
                CertificateAuthority.Read(certificates, key is null ? null : new PrivateKeyPem(key), Now)
            )
            .Problems;
}
