using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Core.Planning.KafkaResources;

public sealed class RemainingAccessTests
{
    private const string Acls = """, "internalTls": true, "authorization": {"type": "simple"}""";
    private const string SuperUser =
        """, "internalTls": true, "authorization": {"type": "simple", "superUsers": ["checkout"]}""";
    private const string EndlessSessions = """, "config": {"connections.max.reauth.ms": 0}""";
    private const string NoAcls =
        "KafkaCluster/streaming/orders has no ACLs, and Kafka cannot revoke a certificate or a token";

    [Theory]
    [InlineData("mtls", Acls, null)]
    [InlineData("mtls", "", NoAcls)]
    [InlineData("mtls", SuperUser, "checkout is a super user of KafkaCluster/streaming/orders")]
    [InlineData("scram-sha-512", "", null)]
    public void Deletion_names_the_access_that_it_cannot_end(string type, string cluster, string? remaining)
    {
        var effect = Assert.Single(Plan(type, cluster, isRotated: false));

        Assert.Equal(remaining, effect.RemainingAccess);
        Assert.Equal(remaining is not null, effect.Describe().Contains("access remains", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        "mtls",
        Acls,
        "issue a certificate for user checkout|revoke the previous credential of user checkout, which is named checkout"
    )]
    [InlineData("mtls", "", $"issue a certificate for user checkout; access remains: {NoAcls}")]
    [InlineData("scram-sha-512", "", "issue a password for user checkout")]
    [InlineData(
        "scram-sha-512",
        EndlessSessions,
        "issue a password for user checkout; access remains: open connections keep working, because "
            + "connections.max.reauth.ms is 0"
    )]
    public void Rotation_claims_only_the_revocation_that_works(string type, string cluster, string effects) =>
        Assert.Equal(effects.Split('|'), Plan(type, cluster, isRotated: true).Select(effect => effect.Describe()));

    private static IEnumerable<UserEffect> Plan(string type, string fields, bool isRotated)
    {
        var cluster = World.Desired(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster",
             "metadata": {"name": "orders", "namespace": "streaming"},
             "spec": {"version": "4.2.1", "controllers": {"replicas": 3}, "brokers": {"replicas": 3}{{fields}} } }
            """
        );
        var spec = $$""" "authentication": {"type": "{{type}}"} """;
        var world = new World()
            .HasInGit(cluster)
            .Has(cluster)
            .HasNodesOf(cluster)
            .HasUser("checkout", UserView.None with { Iterations = type == "mtls" ? null : 4096 })
            .Has(World.User(spec), json =>
            {
                (json["status"]!["userName"], json["status"]!["secret"]) = ("checkout", "checkout");
                if (type == "mtls")
                    json["status"]!["certificateExpiry"] = "2030-01-01T00:00:00Z";
            });
        if (isRotated)
            world = world.HasInGit(World.User(spec, """{"gitopskafka.io/rotate": "leak"}"""));
        return world.Plan().Changes.SelectMany(change => change.Effects).OfType<UserEffect>();
    }
}
