using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>Tests which parts of the chain of a user-provided cluster CA the nodes trust.</summary>
public sealed class NodeTrustTests : IDisposable
{
    private const string Nodes = "orders-brokers-certs";

    private readonly CertificateHarness _harness = new();
    private readonly GitOpsKafka.TestCluster.CompanyRoot _root;

    public NodeTrustTests()
    {
        _root = new GitOpsKafka.TestCluster.CompanyRoot(_harness.Now);
        _harness.Desired = _harness.Desired with
        {
            Operator = new CertificateGroup("orders-operator", [new NodeNames("gitopskafka-operator", [])]),
            UserProvidedCaSecrets = _harness.Desired.UserProvidedCaSecrets.Add(CaKind.Cluster, "company"),
        };
    }

    public void Dispose() => _root.Dispose();

    [Fact]
    public void Only_clients_and_the_operator_get_the_root()
    {
        Provide("first");

        Assert.Equal("CN=first", Subjects(Nodes));
        Assert.Equal("CN=first CN=Company Root", Subjects("orders-operator-certs"));
        Assert.Equal("CN=first CN=Company Root", Subjects("orders-cluster-ca", "ca.crt"));
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Rotation_never_adds_the_root_or_an_unrelated_CA_of_the_bundle()
    {
        Provide("first", CertificateAuthority.Create("other", TimeSpan.FromDays(900), _harness.Now).CertificatesPem);
        Assert.Equal(["CN=first"], Run());

        Provide("second");

        Assert.Equal(["CN=first CN=second", "CN=second"], Run());
    }

    [Fact]
    public void Root_that_was_the_cluster_CA_is_trusted_until_no_node_uses_its_certificates()
    {
        var root = CertificateAuthority.Create("root", TimeSpan.FromDays(900), _harness.Now);
        _harness.ProvideSecret("company", root.CertificatesPem, root.Key.Reveal());
        Run();
        var (certificate, key) = CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8", root);
        _harness.ProvideSecret("company", certificate + root.CertificatesPem, key);

        Run();

        Assert.Equal(certificate, _harness.ReadFile(Nodes, "cluster-ca.crt"));
    }

    [Fact]
    public void Truststore_with_the_root_is_corrected_without_new_certificates()
    {
        Provide("first");
        _harness.EditFile(Nodes, "cluster-ca.crt", _harness.ReadFile("orders-cluster-ca", "ca.crt"));

        Assert.Equal(["HandOutTrust"], _harness.ApplyAllSteps());
        Assert.Equal("CN=first", Subjects(Nodes));
    }

    [Theory]
    [InlineData("copy", "CERT-014")]
    [InlineData("child", "CERT-014")]
    [InlineData("sibling", null)]
    public void Clients_CA_that_the_internal_ports_accept_is_a_problem(string relation, string? code)
    {
        Provide("first");
        var cluster = _harness.State.Cluster.UsableCa!;
        var (certificates, key) = relation switch
        {
            "copy" => (cluster.CertificatesPem, cluster.Key.Reveal()),
            "child" => CertificateAuthorityTests.CreateUserProvidedCa("ec", "pkcs8", cluster),
            _ => _root.IssueCa("users"),
        };
        _harness.ProvideSecret("users", certificates, key);
        _harness.UseCaFrom("users", CaKind.Clients);

        _harness.ApplyAllSteps();

        Assert.Equal(code, _harness.Plan().Problems.SingleOrDefault()?.Code);
    }

    private void Provide(string name, string extra = "")
    {
        var (certificates, key) = _root.IssueCa(name);
        _harness.ProvideSecret("company", certificates + extra, key);
        _harness.ApplyAllSteps();
    }

    /// <summary>Restarts one node a day, and checks that the nodes trust each other's startup certificates.</summary>
    /// <returns>The successive truststores.</returns>
    private List<string> Run()
    {
        var truststores = new List<string>();
        var started = new Dictionary<string, LoadedNode>();
        for (var day = 0; day < 14; day++)
        {
            _harness.ApplyAllSteps();
            truststores.Add(Subjects(Nodes));
            _harness.AdvanceTime(TimeSpan.FromDays(1));
            var node = _harness.Nodes[day % 2];
            _harness.Restart(node);
            started[node.Pod] = node.Copy();
            var issuers = started.Values.Select(peer => peer.Leaf!.Certificate.Issuer);
            Assert.All(started.Values, server =>
                Assert.Empty(issuers.Except(Certificate.ReadAll(server.ClusterTrust).Select(ca => ca.Subject)))
            );
        }

        return [.. truststores.Distinct()];
    }

    private string Subjects(string secret, string file = "cluster-ca.crt") =>
        string.Join(' ', Certificate.ReadAll(_harness.ReadFile(secret, file)).Select(ca => ca.Subject));
}
