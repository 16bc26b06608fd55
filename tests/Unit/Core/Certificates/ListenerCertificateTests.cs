using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Tests a user-provided listener certificate, in a Secret whose keys differ from those that cert-manager uses.
/// </summary>
public sealed class ListenerCertificateTests
{
    private readonly CertificateHarness _harness = new();
    private readonly CertificateAuthority _companyCa;

    public ListenerCertificateTests()
    {
        _companyCa = CertificateAuthority.Create("Example CA", TimeSpan.FromDays(1000), _harness.Now);
        SetListeners("public");
    }

    [Theory]
    [InlineData("ec", "pkcs8")]
    [InlineData("ec", "sec1")]
    [InlineData("rsa", "pkcs1")]
    public void New_nodes_get_the_listener_certificate_with_its_key_in_PKCS8(string algorithm, string keyFormat)
    {
        var (certificate, key) = CertificateAuthorityTests.CreateUserProvidedCa(algorithm, keyFormat);
        _harness.ProvideSecret("kafka-public", certificate, key);

        Assert.Equal("IssueLeaves", _harness.ApplyAllSteps()[^1]);

        Assert.StartsWith(
            "-----BEGIN PRIVATE KEY-----\n",
            _harness.ReadFile("orders-brokers-certs", "public.keystore")
        );
        Assert.EndsWith(certificate, _harness.ReadFile("orders-brokers-certs", "public.keystore"));
    }

    [Fact]
    public void Nodes_wait_for_the_first_certificate_and_keep_the_last_if_the_Secret_is_deleted()
    {
        _harness.ApplyAllSteps();
        Assert.Equal("the certificate of listener public in Secret kafka-public", _harness.Plan().WaitingFor);
        Assert.Equal("CERT-013", Assert.Single(_harness.Plan().Problems).Code);

        var issued = ProvideCertificate();
        Assert.Equal(["TakeCertificates"], _harness.ApplyAllSteps());
        Assert.Null(_harness.Plan().WaitingFor);
        Assert.Empty(_harness.Plan().Problems);

        _harness.DeleteSecret("kafka-public");
        Assert.Empty(_harness.ApplyAllSteps());
        Assert.Null(_harness.Plan().WaitingFor);
        Assert.Equal("CERT-013", Assert.Single(_harness.Plan().Problems).Code);
        Assert.EndsWith(issued.ChainPem, _harness.ReadFile("orders-brokers-certs", "public.keystore"));
    }

    [Fact]
    public void Replacement_is_pending_until_every_node_serves_it()
    {
        var first = ProvideCertificate();
        _harness.ApplyAllSteps();
        var nodeKeystore = _harness.ReadFile("orders-brokers-certs", "orders-brokers-0.pem");
        Assert.Empty(NodesNotLoaded(first, first));

        var next = ProvideCertificate();

        Assert.Equal(["TakeCertificates"], _harness.ApplyAllSteps());
        Assert.Equal<string>(["orders-brokers-1/public"], NodesNotLoaded(next, first));
        Assert.Empty(NodesNotLoaded(next, next));
        Assert.Equal(nodeKeystore, _harness.ReadFile("orders-brokers-certs", "orders-brokers-0.pem"));
        Assert.Contains(CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now), expiry =>
            expiry.Name == "public" && expiry.NotAfter == next.Certificate.NotAfter
        );
    }

    [Fact]
    public void Certificate_that_brokers_cannot_load_is_not_copied()
    {
        var (first, second) = (Issue(), Issue());

        foreach (
            var (certificates, key) in new[]
            {
                (first.ChainPem, second.Key.Reveal()),
                (first.ChainPem + second.ChainPem, first.Key.Reveal()),
                ("hello", first.Key.Reveal()),
                (first.ChainPem, "hello"),
            }
        )
        {
            _harness.ProvideSecret("kafka-public", certificates, key);
            _harness.ApplyAllSteps();
            Assert.NotNull(_harness.Plan().WaitingFor);
        }
    }

    [Fact]
    public void Keystore_is_removed_when_the_listener_no_longer_has_a_certificate()
    {
        ProvideCertificate();
        _harness.ApplyAllSteps();
        SetListeners();

        Assert.Equal(["TakeCertificates"], _harness.ApplyAllSteps());

        Assert.Null(_harness.FindSecret("orders-brokers-certs")!.At("data", "public.keystore"));
    }

    private void SetListeners(params string[] listeners) =>
        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                _harness.Desired.Nodes[0] with
                {
                    Listeners = listeners.ToImmutableSortedDictionary(
                        name => name,
                        _ => new CertificateAndKey
                        {
                            SecretName = "kafka-public",
                            Certificate = "ca.crt",
                            Key = "ca.key",
                        },
                        StringComparer.Ordinal
                    ),
                },
            ],
        };

    private IssuedCertificate Issue() =>
        CertificateIssuer.ForNode(
            _companyCa,
            null,
            new NodeNames("kafka.example.com", ["kafka.example.com"]),
            TimeSpan.FromDays(90),
            _harness.Now
        );

    private IssuedCertificate ProvideCertificate()
    {
        var issued = Issue();
        _harness.ProvideSecret("kafka-public", issued.ChainPem, issued.Key.Reveal());
        return issued;
    }

    /// <summary>Returns the nodes that do not serve the stored certificate yet.</summary>
    /// <param name="presented">The certificate that each node serves, in the order of the nodes.</param>
    private ImmutableArray<string> NodesNotLoaded(params IssuedCertificate[] presented)
    {
        var served = presented
            .Index()
            .Select(node =>
                KeyValuePair.Create($"orders-brokers-{node.Index}/public", node.Item.Certificate.Thumbprint)
            );
        return CertificatePlan
            .Next(
                _harness.Desired,
                _harness.State with
                {
                    ServedThumbprints = _harness.State.ServedThumbprints.AddRange(served),
                },
                _harness.Now
            )
            .NodesToReload;
    }
}
