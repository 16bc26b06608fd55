using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Status;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Status;

public sealed class ZooKeeperStatusTests
{
    private static readonly DesiredResource Cluster = World.InZooKeeper();

    [Fact]
    public void ZooKeeper_servers_are_counted_and_listed_separately_from_controllers()
    {
        var status = Status(CreateWorld(liveId: null), reportedId: null);

        Assert.Equal((3, 0, 3), (status.ReadyZookeeper, status.ReadyControllers, status.ReadyBrokers));
        Assert.Equal(
            ["zookeeper 1", "zookeeper 2", "zookeeper 3", "broker 0", "broker 1", "broker 2"],
            status.Nodes.Select(node => $"{node.Role} {node.Id}")
        );
        Assert.Equal("True", status.Conditions[0].Status);
    }

    [Fact]
    public void KRaft_cluster_has_no_ZooKeeper_count()
    {
        var observed = new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Observed;

        Assert.Null(
            ClusterStatus
                .Of(observed.Find(Cluster.Manifest.Key)!, observed, null, DateTimeOffset.UnixEpoch)
                .ReadyZookeeper
        );
    }

    [Theory]
    [InlineData(null, null, null)]
    [InlineData(null, "reported", "reported")]
    [InlineData("live", null, "live")]
    [InlineData("live", "reported", "reported")]
    public void Cluster_id_from_Kafka_takes_precedence_over_the_live_status(
        string? liveId,
        string? reportedId,
        string? expected
    ) => Assert.Equal(expected, Status(CreateWorld(liveId), reportedId).ClusterId);

    [Fact]
    public void Inter_broker_protocol_keeps_its_initial_version_until_an_upgrade_is_finalized()
    {
        Assert.Null(Status(new World().Has(Cluster), reportedId: null).MetadataVersion);
        Assert.Equal("3.9-IV0", Status(CreateWorld(liveId: null), reportedId: null).MetadataVersion);
        Assert.Equal(
            "3.8-IV0",
            Status(
                CreateWorld(liveId: null)
                    .Edit(key => key == Cluster.Manifest.Key, json => json["status"]!["metadataVersion"] = "3.8-IV0"),
                reportedId: null
            ).MetadataVersion
        );
    }

    [Fact]
    public void Kafka_is_queried_for_the_cluster_id_until_the_status_has_it()
    {
        Assert.True(LacksClusterId(CreateWorld(liveId: null)));
        Assert.False(LacksClusterId(CreateWorld(liveId: "live")));
        Assert.False(LacksClusterId(new World().Has(Cluster)));
        Assert.False(LacksClusterId(new World().Has(World.Cluster()).HasNodesOf(World.Cluster())));
    }

    private static World CreateWorld(string? liveId) =>
        new World()
            .HasNodesOf(Cluster)
            .Has(Cluster, json =>
            {
                if (liveId is not null)
                    json["status"] = new JsonObject { ["observedGeneration"] = 1, ["clusterId"] = liveId };
            });

    private static bool LacksClusterId(World world) =>
        ClusterStatus.NeedsClusterIdLookup(world.Observed.Find(Cluster.Manifest.Key)!, world.Observed);

    private static KafkaClusterStatus Status(World world, string? reportedId) =>
        ClusterStatus.Of(
            world.Observed.Find(Cluster.Manifest.Key)!,
            world.Observed,
            null,
            DateTimeOffset.UnixEpoch,
            metadata: new ObservedMetadata(null, null, null) { ClusterId = reportedId }
        );
}
