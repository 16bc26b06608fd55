using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

public sealed class CertificateIssuerTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    private readonly CertificateAuthority _clusterCa = CertificateAuthority.Create(
        "orders cluster CA v1",
        5 * Year,
        Now
    );

    private readonly CertificateAuthority _clientsCa = CertificateAuthority.Create(
        "orders clients CA v1",
        5 * Year,
        Now
    );

    [Theory]
    [InlineData("orders-brokers-0.orders-brokers.streaming.svc")]
    [InlineData("orders-bootstrap.streaming.svc")]
    [InlineData("127.0.0.1")]
    public async Task Node_and_client_verify_each_other_under_every_name(string host) =>
        Assert.Null(await TryHandshakeAsync(host));

    [Theory]
    [InlineData("orders-brokers-1.orders-brokers.streaming.svc")]
    [InlineData("127.0.0.2")]
    public async Task Host_name_that_is_not_in_the_certificate_is_rejected(string host) =>
        Assert.Equal("client: RemoteCertificateNameMismatch", await TryHandshakeAsync(host));

    [Fact]
    public async Task Client_from_another_CA_or_without_a_certificate_is_rejected()
    {
        var node = CertificateIssuer.ForNode(_clusterCa, null, CertificateHarness.Node(0), Year, Now);
        var untrustedClient = CertificateIssuer.ForClient(_clusterCa, null, "billing", Year, Now);

        Assert.Equal(
            "server: RemoteCertificateChainErrors",
            await Handshake.TryAsync(
                node,
                _clientsCa.CertificatesPem,
                untrustedClient,
                _clusterCa.CertificatesPem,
                "127.0.0.1",
                Now
            )
        );
        Assert.Equal(
            "server: RemoteCertificateNotAvailable",
            await Handshake.TryAsync(
                node,
                _clientsCa.CertificatesPem,
                null,
                _clusterCa.CertificatesPem,
                "127.0.0.1",
                Now
            )
        );
    }

    [Fact]
    public async Task Client_certificate_cannot_be_used_by_a_server()
    {
        var client = CertificateIssuer.ForClient(_clientsCa, null, "billing", Year, Now);

        Assert.Equal(
            "client: RemoteCertificateChainErrors",
            await Handshake.TryAsync(
                client,
                _clientsCa.CertificatesPem,
                client,
                _clientsCa.CertificatesPem,
                "billing",
                Now
            )
        );
    }

    [Fact]
    public async Task Expired_certificate_is_rejected() =>
        Assert.Equal(
            "client: RemoteCertificateChainErrors",
            await TryHandshakeAsync("127.0.0.1", Now + Year + TimeSpan.FromSeconds(1))
        );

    [Fact]
    public void Subject_alternative_names_are_sorted_and_unique()
    {
        var node = CertificateIssuer.ForNode(
            _clusterCa,
            null,
            new NodeNames(
                "orders-brokers-0",
                [
                    "b.example.com",
                    "10.0.0.1",
                    "A.example.com",
                    "b.example.com",
                    "0:0:0:0:0:0:0:1",
                    "*.kafka.example.com",
                ]
            ),
            Year,
            Now
        );

        Assert.Equal<string>(
            ["*.kafka.example.com", "10.0.0.1", "::1", "a.example.com", "b.example.com"],
            node.Certificate.Names
        );
        Assert.Equal("CN=orders-brokers-0", node.Certificate.Subject);
    }

    [Fact]
    public void Common_name_fits_into_64_characters()
    {
        var pod = new string('a', 100) + "-0";

        var node = CertificateIssuer.ForNode(_clusterCa, null, new NodeNames(pod, ["a.example.com"]), Year, Now);

        Assert.Equal("CN=".Length + 64, node.Certificate.Subject.Length);
        Assert.NotEqual(
            node.Certificate.Subject,
            CertificateIssuer
                .ForNode(_clusterCa, null, new NodeNames(new string('a', 100) + "-1", ["a.example.com"]), Year, Now)
                .Certificate.Subject
        );
    }

    [Fact]
    public void Principal_is_used_unchanged_or_rejected()
    {
        Assert.Equal(
            "CN=\"billing, eu\"",
            CertificateIssuer.ForClient(_clientsCa, null, "billing, eu", Year, Now).Certificate.Subject
        );
        Assert.Throws<ArgumentException>(() =>
            CertificateIssuer.ForClient(_clientsCa, null, new string('a', 65), Year, Now)
        );
        Assert.Throws<ArgumentException>(() => CertificateIssuer.ForClient(_clientsCa, null, "", Year, Now));
    }

    [Fact]
    public void Certificate_does_not_outlive_its_CA()
    {
        var node = CertificateIssuer.ForNode(_clusterCa, null, CertificateHarness.Node(0), 10 * Year, Now);

        Assert.Equal(_clusterCa.Certificate.NotAfter, node.Certificate.NotAfter);
    }

    [Fact]
    public void Keystore_contains_the_key_followed_by_the_chain()
    {
        var keystore = CertificateIssuer
            .ForNode(_clusterCa, null, CertificateHarness.Node(0), Year, Now)
            .RevealKeystore();

        Assert.Matches(
            "^-----BEGIN PRIVATE KEY-----\n[^-]+-----END PRIVATE KEY-----\n-----BEGIN CERTIFICATE-----\n"
                + "[^-]+-----END CERTIFICATE-----\n$",
            keystore
        );
    }

    private Task<string?> TryHandshakeAsync(string host, DateTimeOffset? at = null) =>
        Handshake.TryAsync(
            CertificateIssuer.ForNode(_clusterCa, null, CertificateHarness.Node(0), Year, Now),
            _clientsCa.CertificatesPem,
            CertificateIssuer.ForClient(_clientsCa, null, "billing", Year, Now),
            _clusterCa.CertificatesPem,
            host,
            at ?? Now
        );
}
