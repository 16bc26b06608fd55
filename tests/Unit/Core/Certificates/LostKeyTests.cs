using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Tests manual deletions and edits of CA Secrets. Nodes and clients keep working while a new CA takes over in phases.
/// </summary>
public sealed class LostKeyTests
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromDays(7);

    private readonly CertificateHarness _harness = new();

    public LostKeyTests() => _harness.ApplyAllSteps();

    [Fact]
    public async Task Deleted_cluster_CA_key_gives_clients_time_to_trust_a_new_CA()
    {
        var before = _harness.State.Cluster.UsableCa!.Certificate;
        var handshakes = new HandshakeChecker(_harness);
        _harness.DeleteSecret("orders-cluster-ca-key");

        Assert.Equal(
            ["NoteLostKey", "PrepareAuthority", "PublishTrust", "HandOutTrust"],
            await handshakes.RunStepsAsync()
        );
        Assert.Equal<string>(
            [before.Subject, "CN=orders cluster CA v2"],
            _harness.State.Cluster.Trust!.Value.Select(ca => ca.Subject)
        );
        Assert.Equal(
            "Secret orders-cluster-ca-key has no usable key for the cluster CA (CERT-002): "
                + "restore it from a backup, or configure clients to trust the CAs in Secret orders-cluster-ca; "
                + "nodes switch to certificates from the new CA at 2026-03-08T12:00:00Z, and no node certificate "
                + "is issued before then  [CERT-012]",
            Assert.Single(_harness.Plan().Problems).ToString()
        );
        Assert.Contains(CertificateExpiry.All(_harness.State, _harness.Desired, _harness.Now), expiry =>
            expiry.Name == "cluster-ca" && expiry.NotAfter == before.NotAfter
        );
        _harness.AdvanceTime(GracePeriod - TimeSpan.FromMinutes(1));
        Assert.Equal([], await handshakes.RunStepsAsync());
        _harness.AdvanceTime(TimeSpan.FromMinutes(1));

        handshakes.ReloadTrust();
        Assert.Equal(
            ["PromoteAuthority", "IssueLeaves", "PublishTrust", "IssueLeaves"],
            await handshakes.RunStepsAsync()
        );
        Assert.Equal("CN=orders cluster CA v2", Assert.Single(_harness.State.Cluster.Trust!.Value).Subject);
        Assert.True(_harness.Plan().IsSettled);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    [InlineData(6)]
    [Trait("Category", "Soak")]
    public async Task Key_can_be_deleted_at_any_step_of_a_rotation(int steps)
    {
        _harness.Desired = _harness.Desired with { Rotations = RotationRequests.Parse("cluster") };
        for (var step = 0; step < steps; step++)
        {
            _harness.ApplyNextStep();
            _harness.Nodes.ToList().ForEach(_harness.Load);
        }

        var handshakes = new HandshakeChecker(_harness);
        _harness.DeleteSecret("orders-cluster-ca-key");
        await handshakes.RunStepsAsync();
        _harness.AdvanceTime(GracePeriod);
        handshakes.ReloadTrust();
        await handshakes.RunStepsAsync();

        Assert.True(_harness.Plan().IsSettled);
        Assert.Equal(_harness.State.Cluster.UsableCa!.Certificate, Assert.Single(_harness.State.Cluster.Trust!.Value));
    }

    [Fact]
    public async Task Deleted_clients_CA_key_keeps_client_certificates_valid()
    {
        _harness.AdvanceTime(TimeSpan.FromDays(200));
        _harness.ApplyAllSteps();
        _harness.AdvanceTime(TimeSpan.FromDays(200));
        _harness.ApplyAllSteps();
        var handshakes = new HandshakeChecker(_harness);
        _harness.DeleteSecret("orders-clients-ca-key");

        Assert.Equal(
            ["NoteLostKey", "PrepareAuthority", "PublishTrust", "IssueLeaves", "PromoteAuthority"],
            await handshakes.RunStepsAsync()
        );
        Assert.True(_harness.Plan().IsSettled);
        _harness.AdvanceTime(TimeSpan.FromDays(300));

        await handshakes.RunStepsAsync();
        Assert.Equal(2, _harness.State.Clients.Trust!.Value.Length);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task Both_keys_can_be_deleted_at_the_same_time()
    {
        var handshakes = new HandshakeChecker(_harness);
        _harness.DeleteSecret("orders-cluster-ca-key");
        _harness.DeleteSecret("orders-clients-ca-key");

        Assert.DoesNotContain("PromoteAuthority", await handshakes.RunStepsAsync());
        _harness.AdvanceTime(GracePeriod);
        handshakes.ReloadTrust();

        Assert.Equal(2, (await handshakes.RunStepsAsync()).Count(step => step == "PromoteAuthority"));
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public async Task Restored_key_cross_signs_the_new_CA()
    {
        var (handshakes, key) = (new HandshakeChecker(_harness), _harness.ReadFile("orders-cluster-ca-key", "ca.key"));
        _harness.EditFile("orders-cluster-ca-key", "ca.key", "hello");
        Assert.Equal(["PrepareAuthority", "PublishTrust", "HandOutTrust"], await handshakes.RunStepsAsync());
        _harness.EditFile("orders-cluster-ca-key", "ca.key", key);

        // Even clients that trust only the old CA keep working.
        Assert.Equal(
            ["PromoteAuthority", "IssueLeaves", "PublishTrust", "IssueLeaves"],
            await handshakes.RunStepsAsync()
        );
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public async Task Foreign_CA_that_is_written_into_the_managed_Secret_issues_nothing()
    {
        var (handshakes, foreignCa) = (
            new HandshakeChecker(_harness),
            CertificateAuthority.Create("Stranger", TimeSpan.FromDays(700), _harness.Now)
        );
        _harness.EditFile("orders-cluster-ca-key", "ca.crt", foreignCa.CertificatesPem);
        _harness.EditFile("orders-cluster-ca-key", "ca.key", foreignCa.Key.Reveal());

        Assert.Equal(["PrepareAuthority", "PublishTrust", "HandOutTrust"], await handshakes.RunStepsAsync());
        Assert.DoesNotContain(foreignCa.Certificate, _harness.State.Cluster.Trust!.Value);
        Assert.Contains("(CERT-009)", Assert.Single(_harness.Plan().Problems).Message);
    }

    [Fact]
    public void User_provided_CA_is_copied_again_immediately()
    {
        var (certificates, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8");
        _harness.UseCaFrom("example-ca", CaKind.Cluster);
        _harness.ProvideSecret("example-ca", certificates, key);
        _harness.ApplyAllSteps();
        _harness.DeleteSecret("orders-cluster-ca-key");

        Assert.Equal(["MakeAuthority"], _harness.ApplyAllSteps());
        _harness.EditFile("orders-cluster-ca-key", "ca.key", "hello");
        Assert.Equal(["PrepareAuthority"], _harness.ApplyAllSteps());
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public async Task Lost_CA_stays_active_when_the_user_provides_it_from_a_backup()
    {
        var before = _harness.State.Cluster.UsableCa!;
        _harness.DeleteSecret("orders-cluster-ca-key");
        await new HandshakeChecker(_harness).RunStepsAsync();
        _harness.ProvideSecret("from-backup", before.CertificatesPem, before.Key.Reveal());
        _harness.UseCaFrom("from-backup", CaKind.Cluster);

        _harness.ApplyAllSteps();
        Assert.Equal(before.Certificate, _harness.State.Cluster.UsableCa!.Certificate);
        Assert.All(_harness.State.Leaves["orders-brokers"].Pods.Values, leaf =>
            Assert.Equal(before.Certificate.KeyId, leaf.Certificate.IssuerKeyId)
        );
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Node_added_during_the_grace_period_waits_for_its_certificate_without_blocking_the_rotation()
    {
        _harness.DeleteSecret("orders-cluster-ca-key");
        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                new CertificateGroup(
                    "orders-brokers",
                    [CertificateHarness.Node(0), CertificateHarness.Node(1), CertificateHarness.Node(2)]
                ),
            ],
        };
        _harness.ApplyAllSteps();
        Assert.DoesNotContain("orders-brokers-2", _harness.State.Leaves["orders-brokers"].Pods.Keys);
        _harness.AdvanceTime(GracePeriod);

        Assert.Equal("PromoteAuthority", _harness.ApplyAllSteps()[0]);
        Assert.Contains("orders-brokers-2", _harness.State.Leaves["orders-brokers"].Pods.Keys);
    }

    [Fact]
    public void Grace_period_ends_early_if_certificates_would_expire()
    {
        _harness.Desired = _harness.Desired with
        {
            Times = new CertificateTimes { TrustGrace = TimeSpan.FromDays(365) },
        };
        _harness.DeleteSecret("orders-cluster-ca-key");
        _harness.ApplyAllSteps();
        _harness.AdvanceTime(TimeSpan.FromDays(363));
        Assert.Equal([], _harness.ApplyAllSteps());
        _harness.AdvanceTime(TimeSpan.FromDays(1));

        Assert.Equal("PromoteAuthority", _harness.ApplyAllSteps()[0]);
    }

    [Fact]
    public void New_CA_issues_immediately_if_no_certificate_remains()
    {
        _harness.DeleteSecret("orders-cluster-ca-key");
        _harness.DeleteSecret("orders-brokers-certs");

        Assert.Equal(
            ["MakeAuthority", "PublishTrust", "IssueLeaves", "PublishTrust", "IssueLeaves"],
            _harness.ApplyAllSteps()
        );
        Assert.Equal("CN=orders cluster CA v2", _harness.State.Cluster.UsableCa!.Certificate.Subject);
    }

    [Fact]
    public void Nodes_with_internal_TLS_restart_before_the_new_CA_issues()
    {
        _harness.Desired = _harness.Desired with
        {
            Operator = new CertificateGroup("orders-operator", [new NodeNames("gitopskafka-operator", [])]),
        };
        _harness.ApplyAllSteps();
        _harness.Nodes.ToList().ForEach(_harness.Restart);
        _harness.AdvanceTime(TimeSpan.FromDays(1));
        _harness.DeleteSecret("orders-cluster-ca-key");
        Assert.Equal(
            ["NoteLostKey", "PrepareAuthority", "PublishTrust", "HandOutTrust", "HandOutTrust"],
            _harness.ApplyAllSteps()
        );
        Assert.Empty(_harness.Plan().NodesToRestart);
        _harness.AdvanceTime(TimeSpan.FromMinutes(3));

        Assert.Equal<string>(["orders-brokers-0", "orders-brokers-1"], _harness.Plan().NodesToRestart);
        _harness.Restart(_harness.Nodes[0]);
        _harness.AdvanceTime(GracePeriod);
        Assert.Equal([], _harness.ApplyAllSteps());
        Assert.Equal<string>(["orders-brokers-1"], _harness.Plan().NodesToRestart);
        _harness.Restart(_harness.Nodes[1]);

        Assert.Equal("PromoteAuthority", _harness.ApplyAllSteps()[0]);
    }

    [Theory]
    [InlineData("orders-cluster-ca")]
    [InlineData("orders-clients-ca")]
    public async Task Deleted_or_edited_trust_bundle_is_restored_from_the_bundle_of_the_nodes(string secret)
    {
        _harness.Desired = _harness.Desired with { Rotations = RotationRequests.Parse("clients") };
        _harness.ApplyAllSteps();
        var (handshakes, before) = (new HandshakeChecker(_harness), _harness.ReadFile(secret, "ca.crt"));
        _harness.DeleteSecret(secret);
        Assert.Equal(["PublishTrust"], await handshakes.RunStepsAsync());
        Assert.Equal(before, _harness.ReadFile(secret, "ca.crt"));

        foreach (
            var text in new[]
            {
                "",
                "hello",
                CertificateAuthority.Create("Stranger", GracePeriod, _harness.Now).CertificatesPem,
                before + CertificateAuthority.Create("Stranger", GracePeriod, _harness.Now).CertificatesPem,
            }
        )
        {
            _harness.EditFile(secret, "ca.crt", text);
            Assert.Equal(["PublishTrust"], _harness.ApplyAllSteps());
            Assert.Equal(before, _harness.ReadFile(secret, "ca.crt"));
        }
    }
}
