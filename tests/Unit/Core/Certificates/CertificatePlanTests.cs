using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

public sealed class CertificatePlanTests
{
    private readonly CertificateHarness _harness = new();

    [Fact]
    public void New_cluster_gets_CAs_then_trust_bundles_then_certificates()
    {
        var stepNames = _harness.ApplyAllSteps();

        Assert.Equal(["MakeAuthority", "PublishTrust", "MakeAuthority", "PublishTrust", "IssueLeaves"], stepNames);
        Assert.True(_harness.Plan().IsSettled);
        Assert.Equal(
            _harness.ReadFile("orders-cluster-ca-key", "ca.crt"),
            _harness.ReadFile("orders-cluster-ca", "ca.crt")
        );
        Assert.Equal(
            _harness.ReadFile("orders-cluster-ca", "ca.crt"),
            _harness.ReadFile("orders-brokers-certs", "cluster-ca.crt")
        );
        Assert.Equal(
            _harness.ReadFile("orders-clients-ca", "ca.crt"),
            _harness.ReadFile("orders-brokers-certs", "clients-ca.crt")
        );
        Assert.EndsWith(
            _harness.ReadFile("orders-brokers-certs", "orders-brokers-1.crt"),
            _harness.ReadFile("orders-brokers-certs", "orders-brokers-1.pem")
        );
    }

    [Fact]
    public void Secrets_are_owned_by_the_cluster_and_certificate_files_contain_no_key()
    {
        _harness.ApplyAllSteps();

        foreach (
            var name in new[]
            {
                "orders-cluster-ca",
                "orders-cluster-ca-key",
                "orders-clients-ca",
                "orders-clients-ca-key",
                "orders-brokers-certs",
            }
        )
        {
            var secret = _harness.FindSecret(name)!;
            Assert.Equal("orders", secret.Label("gitopskafka.io/cluster"));
            Assert.Equal(
                "11111111-2222-3333-4444-555555555555",
                secret.At("metadata", "ownerReferences")!.Value[0].GetProperty("uid").GetString()
            );
        }

        Assert.DoesNotContain("PRIVATE", _harness.ReadFile("orders-cluster-ca", "ca.crt"));
        Assert.DoesNotContain("PRIVATE", _harness.ReadFile("orders-brokers-certs", "orders-brokers-0.crt"));
    }

    [Fact]
    public void Certificates_are_renewed_when_a_third_of_their_lifetime_remains()
    {
        _harness.ApplyAllSteps();

        _harness.AdvanceTime(TimeSpan.FromDays(243));
        Assert.True(_harness.Plan().IsSettled);
        _harness.AdvanceTime(TimeSpan.FromDays(1));

        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());
        Assert.Equal(
            _harness.Now + TimeSpan.FromDays(365),
            _harness.State.Leaves["orders-brokers"].Pods["orders-brokers-0"].Certificate.NotAfter
        );
    }

    [Fact]
    public void Only_the_node_with_new_names_gets_a_new_certificate()
    {
        _harness.ApplyAllSteps();
        var before = _harness.State.Leaves["orders-brokers"].Pods;

        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                new CertificateGroup(
                    "orders-brokers",
                    [
                        CertificateHarness.Node(0),
                        CertificateHarness.Node(1) with
                        {
                            Names = ["kafka-1.example.com", .. CertificateHarness.Node(1).Names],
                        },
                    ]
                ),
            ],
        };

        Assert.Equal("issue certificates: orders-brokers-1 (names changed)", _harness.Plan().Step!.Describe());
        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());
        var after = _harness.State.Leaves["orders-brokers"].Pods;
        Assert.Equal(before["orders-brokers-0"].Certificate, after["orders-brokers-0"].Certificate);
        Assert.NotEqual(before["orders-brokers-1"].Certificate, after["orders-brokers-1"].Certificate);
        Assert.Equal(before["orders-brokers-1"].Certificate.Subject, after["orders-brokers-1"].Certificate.Subject);
    }

    /// <summary>
    /// A pending broker has no Kubernetes node, but clients still bootstrap through the node port of its previous node.
    /// </summary>
    [Fact]
    public void Removed_name_stays_until_the_certificate_is_renewed()
    {
        _harness.ApplyAllSteps();
        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                new CertificateGroup(
                    "orders-brokers",
                    [
                        CertificateHarness.Node(0),
                        CertificateHarness.Node(1) with
                        {
                            Names = [.. CertificateHarness.Node(1).Names.Where(name => name != "127.0.0.1")],
                        },
                    ]
                ),
            ],
        };

        Assert.True(_harness.Plan().IsSettled);
        _harness.AdvanceTime(TimeSpan.FromDays(250));
        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());

        Assert.DoesNotContain(
            "127.0.0.1",
            _harness.State.Leaves["orders-brokers"].Pods["orders-brokers-1"].Certificate.Names
        );
    }

    [Fact]
    public void Removed_node_keeps_its_certificate_until_it_expires()
    {
        _harness.ApplyAllSteps();
        var withBothNodes = _harness.Desired;
        _harness.Desired = withBothNodes with
        {
            Nodes = [new CertificateGroup("orders-brokers", [CertificateHarness.Node(0)])],
        };

        Assert.True(_harness.Plan().IsSettled);
        _harness.AdvanceTime(TimeSpan.FromDays(250));
        _harness.ApplyAllSteps();
        Assert.Contains("orders-brokers-1", _harness.State.Leaves["orders-brokers"].Pods.Keys);
        var reported = CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now);
        Assert.Equal(["clients-ca", "cluster-ca", "orders-brokers-0"], reported.Select(expiry => expiry.Name).Order());
        _harness.AdvanceTime(TimeSpan.FromDays(250));
        _harness.ApplyAllSteps();

        Assert.Equal(["orders-brokers-0"], _harness.State.Leaves["orders-brokers"].Pods.Keys);
    }

    [Theory]
    [InlineData("hello")]
    [InlineData("")]
    public void Corrupt_certificate_is_reissued(string text)
    {
        _harness.ApplyAllSteps();
        _harness.EditFile("orders-brokers-certs", "orders-brokers-0.pem", text);

        Assert.Equal("issue certificates: orders-brokers-0 (missing)", _harness.Plan().Step!.Describe());
    }

    [Fact]
    public void Certificate_with_the_key_of_another_node_is_reissued()
    {
        _harness.ApplyAllSteps();
        var chain = _harness.ReadFile("orders-brokers-certs", "orders-brokers-0.crt");
        _harness.EditFile(
            "orders-brokers-certs",
            "orders-brokers-0.pem",
            _harness.ReadFile("orders-brokers-certs", "orders-brokers-1.pem").Split("-----BEGIN CERT")[0] + chain
        );

        Assert.Equal("issue certificates: orders-brokers-0 (missing)", _harness.Plan().Step!.Describe());
    }

    [Fact]
    public void Plan_waits_for_a_CA_that_is_not_valid_yet()
    {
        _harness.ApplyAllSteps();
        _harness.AdvanceTime(-TimeSpan.FromDays(1));

        Assert.Null(_harness.Plan().Step);
        Assert.Equal(["CERT-008", "CERT-008"], _harness.Plan().Problems.Select(problem => problem.Code));
    }

    [Fact]
    public void CAs_that_expired_during_an_outage_are_replaced_immediately()
    {
        _harness.ApplyAllSteps();
        foreach (var node in _harness.Nodes)
            node.Leaf = null;
        _harness.AdvanceTime(TimeSpan.FromDays(6 * 365));

        var stepNames = new List<string>();
        while (_harness.ApplyNextStep() is { } step)
            stepNames.Add(step.GetType().Name);

        Assert.Equal(
            ["PrepareAuthority", "PublishTrust", "PrepareAuthority", "PublishTrust", "IssueLeaves"],
            stepNames
        );
        Assert.Equal("CN=orders cluster CA v2", _harness.State.Cluster.UsableCa!.Certificate.Subject);
        Assert.Single(_harness.State.Cluster.Trust!.Value);
    }

    [Fact]
    public void Certificate_that_expires_with_its_CA_is_not_reissued_repeatedly()
    {
        var (certificates, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8");
        _harness.UseCaFrom("example-ca", CaKind.Cluster);
        _harness.ProvideSecret("example-ca", certificates, key);
        _harness.ApplyAllSteps();

        _harness.AdvanceTime(TimeSpan.FromDays(364));

        Assert.Equal([], _harness.ApplyAllSteps());
    }

    [Fact]
    public void CA_is_read_from_the_TLS_keys_of_a_cert_manager_Secret()
    {
        var root = GitOpsKafka.Core.Certificates.CertificateAuthority.Create(
            "root",
            TimeSpan.FromDays(900),
            _harness.Now
        );
        var (certificate, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8", root);
        _harness.UseCaFrom("example-ca", CaKind.Cluster);
        _harness.ProvideSecret(
            "example-ca",
            ("tls.crt", certificate),
            ("tls.key", key),
            ("ca.crt", root.CertificatesPem)
        );

        _harness.ApplyAllSteps();

        Assert.Equal($"{certificate.Trim()}\n{root.CertificatesPem}", _harness.State.Cluster.UsableCa!.CertificatesPem);
    }

    [Fact]
    public void Expiry_dates_are_listed_soonest_first_with_an_advance_warning()
    {
        _harness.ApplyAllSteps();

        var expiries = CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now + TimeSpan.FromDays(336));

        Assert.Equal(
            ["orders-brokers-0", "orders-brokers-1", "clients-ca", "cluster-ca"],
            expiries.Select(expiry => expiry.Name)
        );
        Assert.Equal([true, true, false, false], expiries.Select(expiry => expiry.IsExpiringSoon));
        Assert.DoesNotContain(
            CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now + TimeSpan.FromDays(334)),
            expiry => expiry.IsExpiringSoon
        );
    }

    [Fact]
    public void Expired_user_provided_CA_is_still_reported()
    {
        var (certificates, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8");
        _harness.UseCaFrom("example-ca", CaKind.Clients);
        _harness.ProvideSecret("example-ca", certificates, key);
        _harness.ApplyAllSteps();
        var notAfter = _harness.State.Clients.UsableCa!.Certificate.NotAfter;
        _harness.AdvanceTime(notAfter - _harness.Now + TimeSpan.FromDays(1));
        _harness.ApplyAllSteps();

        var expired = Assert.Single(CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now), expiry =>
            expiry.Name == "clients-ca"
        );

        Assert.Equal((notAfter, true), (expired.NotAfter, expired.IsExpiringSoon));
        Assert.Equal(
            $"Secret example-ca: CN=Example CA, O=Example expired at {notAfter:yyyy-MM-ddTHH:mm:ssZ}: "
                + "provide a valid certificate  [CERT-006]",
            Assert.Single(_harness.Plan().Problems).ToString()
        );
    }

    [Fact]
    public void Short_lived_certificates_cause_a_warning_only_shortly_before_they_expire()
    {
        _harness.Desired = _harness.Desired with
        {
            Times = new CertificateTimes
            {
                CaLifetime = TimeSpan.FromMinutes(30),
                LeafLifetime = TimeSpan.FromMinutes(6),
            },
        };
        _harness.ApplyAllSteps();

        Assert.DoesNotContain(CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now), expiry =>
            expiry.IsExpiringSoon
        );
        Assert.Contains(
            CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now + TimeSpan.FromMinutes(5.5)),
            expiry => expiry.IsExpiringSoon
        );
    }
}
