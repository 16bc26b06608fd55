using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Regressions;

/// <summary>A change leaves no generated Secret and no link behind that its manifests no longer have.</summary>
public sealed class LeftoverTests
{
    private const string Secrets = "kubernetes/Secret/streaming/";

    [Fact]
    public void Renamed_Secret_of_a_user_is_deleted_and_its_password_is_kept()
    {
        var step = new WrittenHistory("secured")
            .Edit("KafkaUser", user => user["spec"]!["secret"] = new JsonObject { ["name"] = "login" })
            .Run()[1];

        Assert.False(step.After.Get($"{Secrets}checkout").Exists());
        Assert.Equal(
            step.Before.Get($"{Secrets}checkout").Text("data", "password"),
            step.After.Get($"{Secrets}login").Text("data", "password")
        );
    }

    [Fact]
    public void Cluster_without_TLS_keeps_only_its_CAs()
    {
        var steps = new WrittenHistory("single-node")
            .Edit("KafkaCluster", cluster =>
                cluster["spec"]!["listeners"] = JsonNode.Parse("""[{"name": "tls", "port": 9093, "tls": true}]""")
            )
            .Edit("KafkaCluster", cluster => cluster["spec"]!.AsObject().Remove("listeners"))
            .Run();

        Assert.True(steps[1].After.Get($"{Secrets}orders-brokers-certs").Exists());
        Assert.False(steps[2].After.Get($"{Secrets}orders-brokers-certs").Exists());
        Assert.True(steps[2].After.Get($"{Secrets}orders-cluster-ca-key").Exists());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Secret_of_a_removed_mirror_is_deleted_with_its_mount(bool isOneCommit)
    {
        var history = new WrittenHistory("mirror");
        var removed = history.Manifests.Without(ResourceKey.Of("KafkaMirror", "streaming", "copy"));
        var connect = removed.Get(ResourceKey.Of("KafkaConnect", "streaming", "pipes"));
        connect["spec"]!.AsObject().Remove("secrets");
        if (!isOneCommit)
            history.Commit(removed);

        var last = history.Commit(removed.With(connect)).Run()[^1];

        Assert.True(last.Before.Get($"{Secrets}copy-mirror").Exists());
        Assert.False(last.After.Get($"{Secrets}copy-mirror").Exists());
    }
}
