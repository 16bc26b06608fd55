using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Users.Rotations;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>Tests that no user gets a certificate that is a super user on the internal ports.</summary>
public sealed class PrivilegedNameTests
{
    private const string Node = "orders-brokers-0";

    private readonly RotationFixture _fixture = new();

    private UserFixture Users => _fixture.Users;

    [Theory]
    [InlineData(Node, "copy", true)]
    [InlineData("orders-controllers-7", "child", true)]
    [InlineData("orders-brokers-large-100", "child", true)]
    [InlineData("admin", "child", true)]
    [InlineData(Node, "unknown issuer", true)]
    [InlineData(Node, "sibling", false)]
    [InlineData("checkout", "copy", false)]
    [InlineData("declared", "copy", false)]
    public void Certificate_depends_on_the_name_and_the_CAs(string name, string relation, bool isRejected) =>
        Users.Run(async () =>
        {
            await ProvideAsync(relation);

            await AssertAsync(name, isRejected);
        });

    [Fact]
    public void Shared_root_counts_until_the_nodes_that_trust_it_have_restarted() =>
        Users.Run(async () =>
        {
            var chain = await ProvideAsync("sibling");
            await _fixture.WriteSecretAsync("orders-brokers-certs", ("cluster-ca.crt", chain));
            await AssertAsync(Node, isRejected: true);

            var pod = (await Users.FindAsync(new ObjectKey(ResourceType.Pods, "streaming", Node)))!;
            var corrected = Certificate.ReadAll(chain)[0].Pem;
            await _fixture.WriteSecretAsync("orders-brokers-certs", ("cluster-ca.crt", corrected));
            await Users.PatchAsync(
                pod.Key,
                """{"metadata": {"annotations": {"gitopskafka.io/internal-principals": ""} } }"""
            );
            await AssertAsync(Node, isRejected: true);

            await Users.DeleteAsync(pod.Key);
            await Users.WaitAsync(120);
            await AssertAsync(Node, isRejected: false);
        });

    [Fact]
    public void Node_of_another_cluster_that_trusts_the_clients_CA_is_rejected() =>
        Users.Run(async () =>
        {
            await ProvideAsync("copy");
            await ApplyClusterAsync("payments");

            await AssertAsync("payments-brokers-0", isRejected: true);
        });

    [Theory]
    [InlineData("")]
    [InlineData(""", "rotation": {"gracePeriod": "5m"}""")]
    public void Renewal_is_rejected_and_reported_until_the_CAs_are_separate(string rotation) =>
        Users.Run(async () =>
        {
            await ProvideAsync("sibling");
            await _fixture.ApplyAsync(User(Node, rotation));
            var issued = await ReadSecretAsync();

            await ProvideAsync("child");
            await _fixture.RunLoopsAsync();

            Assert.Equal(issued, await ReadSecretAsync());
            Assert.Equal("PrivilegedName", await ReadStalledReasonAsync());
            Assert.NotNull(await _fixture.PlanAsync());

            await ProvideAsync("sibling");
            await _fixture.ApplyAsync();

            Assert.NotEqual(issued, await ReadSecretAsync());
            Assert.Null(await ReadStalledReasonAsync());
        });

    [Theory]
    [InlineData("")]
    [InlineData(""", "rotation": {"gracePeriod": "5m"}""")]
    public void Issued_certificate_is_reported_for_as_long_as_a_cluster_trusts_it_as_a_node(string rotation) =>
        Users.Run(async () =>
        {
            await ProvideAsync("copy");
            await _fixture.ApplyAsync(User("payments-brokers-0", rotation));
            await Users.RunWithLoopsAsync(async _ =>
            {
                await Users.WaitAsync(70);
                Assert.Null(await ReadStalledReasonAsync());
                await ApplyClusterAsync("payments");
                await Users.WaitAsync(70);
            });

            var message = (await Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled")?.Message;
            Assert.Contains("replace the cluster CA", message, StringComparison.Ordinal);

            var ca = CertificateAuthority.Create("users", TimeSpan.FromDays(900), Users.Now);
            await _fixture.WriteSecretAsync(
                "orders-clients-ca-key",
                ("ca.crt", ca.CertificatesPem),
                ("ca.key", ca.Key.Reveal())
            );
            await Users.ApplyAsync(_fixture.Desired);
            Assert.Equal("PrivilegedName", await ReadStalledReasonAsync());

            await ProvideAsync("sibling");
            await _fixture.ApplyAsync();
            Assert.Null(await ReadStalledReasonAsync());
        });

    [Fact]
    public void ACL_is_removed_although_the_renewal_is_rejected() =>
        Users.Run(async () =>
        {
            const string Spec = $$"""
                "userName": "{{Node}}", "authentication": {"type": "mtls"},
                "acls": [{"resource": {"type": "topic", "name": "orders"}, "operations": ["Write"]}]
                """;
            await ProvideAsync("sibling");
            await _fixture.ApplyAsync(World.User(Spec));
            Assert.Single(await _fixture.NamesInKafkaAsync());
            await ProvideAsync("child");

            await Users.ApplyAsync(User(Node));

            Assert.Equal("PrivilegedName", await ReadStalledReasonAsync());
            Assert.Empty(await _fixture.NamesInKafkaAsync());
        });

    private static DesiredResource User(string name, string rotation = "") =>
        World.User($$""" "userName": "{{name}}", "authentication": {"type": "mtls"{{rotation}} } """);

    private async Task AssertAsync(string name, bool isRejected)
    {
        await Users.ApplyAsync(User(name));

        Assert.Equal(isRejected ? "PrivilegedName" : null, await ReadStalledReasonAsync());
        Assert.Equal(isRejected, await ReadSecretAsync() is null);
    }

    private async Task<string?> ReadSecretAsync() => (await Users.FindAsync(UserFixture.Secret))?.ResourceVersion;

    private async Task<string?> ReadStalledReasonAsync() =>
        (await Users.FindAsync(UserFixture.User))!.FindTrueCondition("Stalled")?.Reason;

    /// <returns>The cluster CA and its root.</returns>
    private async Task<string> ProvideAsync(string relation)
    {
        using var root = new GitOpsKafka.TestCluster.CompanyRoot(Users.Now);
        var (chain, key) = root.IssueCa("nodes");
        var ca = ((CaReadResult.Usable)CertificateAuthority.Read(chain, new PrivateKeyPem(key), Users.Now)).Ca;
        var other = CertificateAuthority.Create("omitted", TimeSpan.FromDays(900), Users.Now);
        var users = CertificateAuthority.Create("users", TimeSpan.FromDays(900), Users.Now);
        var (clients, clientsKey) = relation switch
        {
            "copy" => (chain, key),
            "sibling" => root.IssueCa("users"),
            _ => ((relation == "child" ? ca : other).CrossSign(users, Users.Now)!.Pem, users.Key.Reveal()),
        };
        await ApplyClusterAsync("orders");
        await _fixture.WriteSecretAsync("company", ("ca.crt", chain), ("ca.key", key));
        await _fixture.WriteSecretAsync("orders-cluster-ca", ("ca.crt", chain));
        await _fixture.WriteSecretAsync("orders-clients-ca-key", ("ca.crt", clients), ("ca.key", clientsKey));
        return chain;
    }

    private Task ApplyClusterAsync(string name) =>
        Users.ApplyObjectAsync(
            Of(
                Simulation.Kubernetes.Manifests.Clusters,
                $$"""
                {"metadata": {"name": "{{name}}", "namespace": "streaming",
                              "annotations": {"gitopskafka.io/cluster-ca-secret": "company"} },
                 "spec": {"version": "4.2.1", "internalTls": true,
                   "authorization": {"type": "simple", "superUsers": ["CN=admin", "declared"]},
                   "listeners": [{"name": "tls", "port": 9094, "tls": true, "authentication": {"type": "mtls"} }] } }
                """
            )
        );
}
