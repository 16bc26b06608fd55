using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Quorums;

public sealed class FormedQuorumTests
{
    private const string Volumes = """{"volumes":[{"id":0,"size":"1Gi"}]}""";

    [Fact]
    public void Formed_quorum_is_marked_once()
    {
        var world = WithLiveCluster(Volumes, "[1000,1001,1002]");

        var marker = CreateMarker(world)!;

        Assert.Equal("ConfigMap/streaming/orders-controllers-config", $"{marker}");
        var file = Assert.Single(marker.ToNode()["data"]!.AsObject());
        Assert.Equal(FormedQuorum.FileOf(world.GetLive(World.OrdersCluster).Uid), file.Key);
        Assert.Null(CreateMarker(world.Edit(key => key == marker.Key, json => json["data"]![file.Key] = "")));
    }

    [Theory]
    [InlineData(Volumes, "null", 1)]
    [InlineData(Volumes, "[1000,1001]", 1)]
    [InlineData(Volumes, "[1000,1001,1002]", 0)]
    [InlineData("null", "[1000,1001,1002]", 1)]
    public void Quorum_is_not_marked_with_missing_voters_a_static_quorum_or_ephemeral_storage(
        string storage,
        string voters,
        int quorumVersion
    ) => Assert.Null(CreateMarker(WithLiveCluster(storage, voters, quorumVersion)));

    /// <summary>
    /// That voter would format its volume as an observer, and the quorum would start with one voter fewer.
    /// </summary>
    [Fact]
    public void Quorum_is_not_marked_before_all_initial_voters_have_started() =>
        Assert.Null(
            CreateMarker(
                WithLiveCluster(Volumes, "[1000,1001,1002]")
                    .Edit(
                        key => key.Type == ResourceType.Pods && key.Name == "orders-controllers-2",
                        json => json["status"]!["conditions"]![0]!["status"] = "False"
                    )
            )
        );

    private static KubeObject? CreateMarker(World world)
    {
        var live = world.GetLive(World.OrdersCluster);
        return FormedQuorum.CreateMarker(ResourceJson.Read<KafkaCluster>(live.Json), live, world.Observed);
    }

    private static World WithLiveCluster(string storage, string voters, int quorumVersion = 1)
    {
        var cluster = World.ClusterOf(
            $$""" "version":"4.2.1","controllers":{"replicas":3,"storage":{{storage}} },"brokers":{"replicas":3} """
        );
        return new World()
            .HasNodesOf(cluster)
            .Has(cluster, json =>
            {
                json["status"]!["quorumVersion"] = quorumVersion;
                json["status"]!["voters"] = JsonNode.Parse(voters);
            });
    }
}
