using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Tests the certificate with which the worker and the reconciler authenticate to nodes that use internal TLS.
/// </summary>
public sealed class OperatorCertificateTests
{
    private readonly CertificateHarness _harness = new();

    public OperatorCertificateTests() =>
        _harness.Desired = _harness.Desired with
        {
            Operator = new CertificateGroup("orders-operator", [new NodeNames("gitopskafka-operator", [])]),
        };

    private KafkaCredentials Credentials => OperatorSecret.Read(_harness.FindSecret("orders-operator-certs")!)!;

    [Fact]
    public async Task Certificate_is_issued_by_the_cluster_CA_for_client_authentication_only()
    {
        Assert.Equal(
            ["MakeAuthority", "PublishTrust", "MakeAuthority", "PublishTrust", "IssueLeaves", "IssueLeaves"],
            _harness.ApplyAllSteps()
        );

        Assert.Equal("CN=gitopskafka-operator", Credentials.Certificate.Certificate.Subject);
        Assert.Equal(
            _harness.State.Cluster.UsableCa!.Certificate.KeyId,
            Credentials.Certificate.Certificate.IssuerKeyId
        );
        Assert.Equal(_harness.ReadFile("orders-cluster-ca", "ca.crt"), Credentials.TrustPem);
        Assert.Null(await TryHandshakeAsync(_harness.Nodes[0], Credentials));
        Assert.Equal(
            "client: RemoteCertificateChainErrors",
            await Handshake.TryAsync(
                Credentials.Certificate,
                Credentials.TrustPem,
                Credentials.Certificate,
                Credentials.TrustPem,
                "gitopskafka-operator",
                _harness.Now
            )
        );
    }

    [Fact]
    public void Plan_does_not_wait_for_the_operator_to_serve_the_certificate()
    {
        _harness.ApplyAllSteps();

        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Certificate_is_renewed_when_a_third_of_its_lifetime_remains()
    {
        _harness.ApplyAllSteps();
        var before = Credentials;
        _harness.AdvanceTime(TimeSpan.FromDays(243));
        Assert.Equal([], _harness.ApplyAllSteps());
        _harness.AdvanceTime(TimeSpan.FromDays(1));

        Assert.Equal(["IssueLeaves", "IssueLeaves"], _harness.ApplyAllSteps());

        Assert.NotEqual(before, Credentials);
        Assert.Equal(_harness.Now + TimeSpan.FromDays(365), Credentials.Certificate.Certificate.NotAfter);
    }

    [Fact]
    public void Unreadable_certificate_is_reissued()
    {
        _harness.ApplyAllSteps();
        _harness.EditFile("orders-operator-certs", "gitopskafka-operator.pem", "hello");
        Assert.Null(OperatorSecret.Read(_harness.FindSecret("orders-operator-certs")!));

        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());

        Assert.Equal("CN=gitopskafka-operator", Credentials.Certificate.Certificate.Subject);
    }

    [Fact]
    public async Task Every_node_accepts_the_current_and_previous_credentials_in_every_rotation_phase()
    {
        _harness.ApplyAllSteps();
        var (previous, steps) = (Credentials, 0);
        _harness.Desired = _harness.Desired with
        {
            Rotations = ImmutableDictionary<CaKind, string>.Empty.Add(CaKind.Cluster, "cluster"),
        };

        for (; _harness.ApplyNextStep() is { } step; steps++)
        {
            foreach (var node in _harness.Nodes)
            {
                await AssertAllNodesAcceptAsync(previous, step);
                await AssertAllNodesAcceptAsync(Credentials, step);
                _harness.Load(node);
            }

            previous = Credentials;
        }

        Assert.InRange(steps, 7, 20);
        Assert.Equal("CN=orders cluster CA v2", _harness.State.Cluster.UsableCa!.Certificate.Subject);
        Assert.Equal(_harness.State.Cluster.UsableCa!.Certificate.Pem, Credentials.TrustPem);
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Expiry_of_the_certificate_is_reported()
    {
        _harness.ApplyAllSteps();

        Assert.Contains(
            "gitopskafka-operator",
            CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now).Select(expiry => expiry.Name)
        );
    }

    [Fact]
    public void Credentials_do_not_print_the_key()
    {
        _harness.ApplyAllSteps();

        Assert.StartsWith("CN=gitopskafka-operator until ", Credentials.ToString(), StringComparison.Ordinal);
    }

    private async Task AssertAllNodesAcceptAsync(KafkaCredentials credentials, CertificateStep step)
    {
        foreach (var node in _harness.Nodes)
        {
            var reason = await TryHandshakeAsync(node, credentials);
            Assert.True(reason is null, $"{step.Describe()}: {node.Pod}: {reason}");
        }
    }

    private Task<string?> TryHandshakeAsync(LoadedNode node, KafkaCredentials credentials) =>
        Handshake.TryAsync(
            node.Leaf!,
            node.ClusterTrust,
            credentials.Certificate,
            credentials.TrustPem,
            node.Host,
            _harness.Now
        );
}
