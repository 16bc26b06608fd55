using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Checks that every handshake succeeds during a CA rotation, whether nodes and clients have old or new certificates
/// and trust bundles.
/// </summary>
public sealed class RotationTests
{
    private static readonly string[] Phases =
    [
        "PrepareAuthority",
        "PublishTrust",
        "IssueLeaves",
        "PromoteAuthority",
        "IssueLeaves",
        "PublishTrust",
        "IssueLeaves",
    ];

    private readonly CertificateHarness _harness = new();

    [Fact]
    public async Task Cluster_CA_is_rotated_without_a_failed_handshake()
    {
        _harness.ApplyAllSteps();
        var before = _harness.State.Cluster.UsableCa!.Certificate;
        RequestRotation("cluster");

        var stepNames = await RunStepsAsync();

        Assert.Equal([.. Phases], stepNames);
        Assert.Equal("CN=orders cluster CA v2", _harness.State.Cluster.UsableCa!.Certificate.Subject);
        Assert.DoesNotContain(before, _harness.State.Cluster.Trust!.Value);
        Assert.True(_harness.Plan().IsSettled);
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void Old_CA_is_trusted_only_while_a_removed_broker_still_runs(bool isRunning, int trustedCas)
    {
        _harness.ApplyAllSteps();
        var brokers = _harness.Desired.Nodes[0];
        var scaledIn = brokers with
        {
            Nodes = brokers.Nodes[..1],
            LeavingPods = isRunning ? [brokers.Nodes[1].Pod] : [],
        };
        _harness.Desired = _harness.Desired with { Nodes = [scaledIn] };
        RequestRotation("cluster");

        _harness.ApplyAllSteps();

        Assert.Equal(trustedCas, _harness.State.Cluster.Trust!.Value.Length);
    }

    [Fact]
    public async Task Clients_CA_is_rotated_without_a_failed_handshake()
    {
        _harness.ApplyAllSteps();
        RequestRotation("clients");

        // The old CA stays trusted for as long as a client may have a certificate that it issued.
        Assert.Equal(["PrepareAuthority", "PublishTrust", "IssueLeaves", "PromoteAuthority"], await RunStepsAsync());
        Assert.Equal(2, _harness.State.Clients.Trust!.Value.Length);
        _harness.AdvanceTime(TimeSpan.FromDays(200));
        _harness.AdvanceTime(TimeSpan.FromDays(166));
        _harness.ApplyAllSteps();

        Assert.Equal(_harness.State.Clients.UsableCa!.Certificate, Assert.Single(_harness.State.Clients.Trust!.Value));
    }

    [Fact]
    public async Task Both_CAs_are_rotated_when_a_third_of_their_lifetime_remains()
    {
        _harness.ApplyAllSteps();
        for (var days = 0; days < 1300; days += 100)
        {
            _harness.AdvanceTime(TimeSpan.FromDays(100));
            await RunStepsAsync();
        }

        Assert.Equal(
            ("CN=orders cluster CA v2", "CN=orders clients CA v2"),
            (_harness.State.Cluster.UsableCa!.Certificate.Subject, _harness.State.Clients.UsableCa!.Certificate.Subject)
        );
    }

    [Fact]
    public void New_CA_issues_nothing_until_every_node_trusts_it()
    {
        _harness.ApplyAllSteps();
        RequestRotation("cluster");
        while (_harness.ApplyNextStep() is not null)
            _harness.Load(_harness.Nodes[0]);

        Assert.Equal<string>(["orders-brokers-1"], _harness.Plan().NodesToReload);
        Assert.NotNull(_harness.State.Cluster.Next);
        Assert.All(_harness.State.Leaves["orders-brokers"].Pods.Values, leaf =>
            Assert.Equal(_harness.State.Cluster.UsableCa!.Certificate.KeyId, leaf.Certificate.IssuerKeyId)
        );

        _harness.Load(_harness.Nodes[1]);
        Assert.IsType<CertificateStep.PromoteAuthority>(_harness.Plan().Step);
    }

    [Fact]
    public void Old_CA_stays_trusted_while_a_node_serves_a_certificate_that_it_issued()
    {
        _harness.ApplyAllSteps();
        RequestRotation("cluster");
        var before = _harness.State.Cluster.UsableCa!.Certificate;
        while (_harness.ApplyNextStep() is not CertificateStep.PromoteAuthority)
            _harness.Nodes.ToList().ForEach(_harness.Load);
        while (_harness.ApplyNextStep() is not null)
            _harness.Load(_harness.Nodes[0]);

        Assert.Contains(before, _harness.State.Cluster.Trust!.Value);
        Assert.Equal<string>(["orders-brokers-1"], _harness.Plan().NodesToReload);
        _harness.Load(_harness.Nodes[1]);
        _harness.ApplyAllSteps();

        Assert.DoesNotContain(before, _harness.State.Cluster.Trust!.Value);
    }

    [Fact]
    public void Running_request_triggers_one_rotation()
    {
        _harness.ApplyAllSteps();
        RequestRotation("cluster");
        Assert.Equal([.. Phases], _harness.ApplyAllSteps());
        Assert.Equal([], _harness.ApplyAllSteps());

        RequestRotation("cluster:2027-01");
        Assert.Equal([.. Phases], _harness.ApplyAllSteps());

        foreach (var value in new[] { null, "cluster:2027-01" })
        {
            RequestRotation(value);
            Assert.Equal([], _harness.ApplyAllSteps());
        }

        Assert.Equal("CN=orders cluster CA v3", _harness.State.Cluster.UsableCa!.Certificate.Subject);
    }

    [Fact]
    public void One_annotation_can_rotate_both_CAs()
    {
        _harness.ApplyAllSteps();
        RequestRotation("clients, cluster, nonsense");

        _harness.ApplyAllSteps();

        Assert.Equal(
            ("CN=orders cluster CA v2", "CN=orders clients CA v2"),
            (_harness.State.Cluster.UsableCa!.Certificate.Subject, _harness.State.Clients.UsableCa!.Certificate.Subject)
        );
    }

    [Fact]
    public async Task Replaced_user_provided_CA_goes_through_the_same_phases()
    {
        ProvideCa(CaKind.Cluster);
        Assert.Equal(
            ["MakeAuthority", "PublishTrust", "MakeAuthority", "PublishTrust", "IssueLeaves"],
            _harness.ApplyAllSteps()
        );
        var secondCa = CertificateAuthority.Create("Second CA", TimeSpan.FromDays(700), _harness.Now);
        _harness.ProvideSecret("example-ca", secondCa.CertificatesPem, secondCa.Key.Reveal());

        var stepNames = await RunStepsAsync();

        Assert.Equal([.. Phases], stepNames);
        Assert.Equal(secondCa.Certificate, Assert.Single(_harness.State.Cluster.Trust!.Value));
    }

    [Fact]
    public void User_provided_CA_that_cannot_cross_sign_gives_clients_a_grace_period()
    {
        ProvideCa(CaKind.Cluster, pathLength: 0);
        _harness.ApplyAllSteps();
        var secondCa = CertificateAuthority.Create("Second CA", TimeSpan.FromDays(700), _harness.Now);
        _harness.ProvideSecret("example-ca", secondCa.CertificatesPem, secondCa.Key.Reveal());

        Assert.Equal(["PrepareAuthority", "PublishTrust", "IssueLeaves"], _harness.ApplyAllSteps());
        Assert.True(_harness.Plan().IsSettled);
        _harness.AdvanceTime(TimeSpan.FromDays(7));

        Assert.Equal(["PromoteAuthority", "IssueLeaves", "PublishTrust", "IssueLeaves"], _harness.ApplyAllSteps());
    }

    [Fact]
    public void User_provided_CA_is_never_replaced_by_a_generated_CA()
    {
        ProvideCa(CaKind.Cluster);
        _harness.ApplyAllSteps();
        RequestRotation("cluster");
        _harness.AdvanceTime(TimeSpan.FromDays(300));

        _harness.ApplyAllSteps();

        Assert.Equal("CERT-011", Assert.Single(_harness.Plan().Problems).Code);
        Assert.Equal("CN=Example CA, O=Example", _harness.State.Cluster.UsableCa!.Certificate.Subject);
    }

    [Fact]
    public void Missing_or_unusable_user_provided_CA_blocks_the_steps_that_need_it()
    {
        _harness.Desired = _harness.Desired with
        {
            UserProvidedCaSecrets = ImmutableDictionary<CaKind, string>.Empty.Add(CaKind.Cluster, "example-ca"),
        };

        Assert.Equal(["MakeAuthority", "PublishTrust"], _harness.ApplyAllSteps());
        Assert.Equal("CERT-010", Assert.Single(_harness.Plan().Problems).Code);
        _harness.ProvideSecret("example-ca", "hello", "hello");

        Assert.Equal([], _harness.ApplyAllSteps());
        Assert.StartsWith(
            "Secret example-ca: ca.crt contains no certificate",
            Assert.Single(_harness.Plan().Problems).Message
        );
    }

    [Fact]
    public void Unusable_replacement_keeps_the_current_user_provided_CA_active()
    {
        ProvideCa(CaKind.Cluster);
        _harness.ApplyAllSteps();
        _harness.EditFile("example-ca", "ca.key", "hello");
        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                new CertificateGroup(
                    "orders-brokers",
                    [CertificateHarness.Node(0), CertificateHarness.Node(1) with { Names = ["kafka-1.example.com"] }]
                ),
            ],
        };

        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());
        Assert.Equal("CERT-002", Assert.Single(_harness.Plan().Problems).Code);
    }

    private void RequestRotation(string? annotation) =>
        _harness.Desired = _harness.Desired with
        {
            RotationEntries = RotationRequests.Parse(annotation),
            Rotations = RotationRequests.Parse(annotation),
        };

    private void ProvideCa(CaKind kind, int? pathLength = null)
    {
        var (certificates, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8", pathLength: pathLength);
        _harness.Desired = _harness.Desired with
        {
            UserProvidedCaSecrets = ImmutableDictionary<CaKind, string>.Empty.Add(kind, "example-ca"),
        };
        _harness.ProvideSecret("example-ca", certificates, key);
    }

    private Task<List<string>> RunStepsAsync() => new HandshakeChecker(_harness).RunStepsAsync();
}
