using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class EnsemblePlanningTests
{
    private static readonly DesiredResource Cluster = World.InZooKeeper();

    [Fact]
    public void Plan_creates_the_ensemble_before_the_brokers()
    {
        var created = Assert
            .Single(new World().HasInGit(Cluster).Plan().Changes)
            .Effects.Select(effect => effect.Describe())
            .ToList();

        Assert.Contains("create Service/streaming/orders-zookeeper-client", created);
        Assert.Equal(
            ["create StatefulSet/streaming/orders-zookeeper", "create StatefulSet/streaming/orders-brokers"],
            created[^2..]
        );
    }

    [Fact]
    public void Plan_is_empty_when_the_cluster_is_in_sync() => Assert.True(InSync(Cluster).Plan().IsEmpty);

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(2, false)]
    [InlineData(3, false)]
    public void Brokers_are_created_once_a_majority_of_the_servers_is_ready(int ready, bool isDeferred)
    {
        var cluster = (KafkaCluster)Cluster.Value;
        var nodes = new ClusterNodes(
            [],
            [
                new RoleNodes(false, 3, ready, ready, true, true, []) { IsZooKeeper = true },
                new RoleNodes(true, 3, 0, 0, false, false, []),
            ]
        );
        var effects = Assert.Single(new World().HasInGit(Cluster).Plan().Changes).Effects;

        Assert.Equal(
            isDeferred ? ["create StatefulSet/streaming/orders-brokers"] : [],
            effects.Where(effect => StartOrder.MustDefer(effect, cluster, nodes)).Select(effect => effect.Describe())
        );
        Assert.Equal(
            isDeferred ? $"a majority of the ZooKeeper servers to be ready; {ready} of 3 are" : null,
            StartOrder.WaitReason(nodes)
        );
    }

    [Fact]
    public void KRaft_nodes_start_concurrently()
    {
        var cluster = World.Cluster();
        var nodes = ClusterNodes.Of((KafkaCluster)cluster.Value, new World().Observed);

        Assert.DoesNotContain(Assert.Single(new World().HasInGit(cluster).Plan().Changes).Effects, effect =>
            StartOrder.MustDefer(effect, (KafkaCluster)cluster.Value, nodes)
        );
    }

    [Fact]
    public void ZooKeeper_configuration_change_restarts_only_the_servers()
    {
        var change = Assert.Single(
            InSync(Cluster).HasInGit(World.InZooKeeper(serverConfig: """{"tickTime":3000}""")).Plan().Changes
        );

        Assert.Equal(
            ["orders-zookeeper-0", "orders-zookeeper-1", "orders-zookeeper-2"],
            Assert.IsType<ClusterEffect.RestartNodes>(change.Effects[^1]).Pods.AsEnumerable()
        );
    }

    /// <summary>
    /// Like a controller, a ZooKeeper server restarts only while all the others are ready. The decision needs no health
    /// data from Kafka.
    /// </summary>
    [Fact]
    public void Server_restarts_only_while_all_others_are_ready()
    {
        var nodes = ClusterNodes.Of((KafkaCluster)Cluster.Value, InSync(Cluster).Observed);
        var state = new RollingRestartState(["orders-zookeeper-0"], nodes.Nodes);

        Assert.Equal(
            "orders-zookeeper-0",
            Assert.IsType<RollingRestartAction.Restart>(RollingRestartDecision.Next(state)).Pods[0].Name
        );
        Assert.Equal(
            "orders-zookeeper-2 to be ready",
            Assert
                .IsType<RollingRestartAction.Wait>(
                    RollingRestartDecision.Next(state with { Nodes = [.. nodes.Nodes.Select(MarkLastServerUnready)] })
                )
                .Reason
        );
    }

    [Fact]
    public void Plan_blocks_a_change_in_the_number_of_servers()
    {
        var change = Assert.Single(InSync(Cluster).HasInGit(World.InZooKeeper(servers: 5)).Plan().Changes);

        Assert.Equal(
            (
                "VoterChange",
                "the ensemble has 3 ZooKeeper servers, but the manifest specifies 5; "
                    + "servers of a running ensemble cannot be added or removed yet"
            ),
            (change.Blocked?.Code, change.Blocked?.Explanation)
        );
        Assert.Contains(new ClusterEffect.ScaleNodes("ZooKeeper servers", 3, 5), change.Effects);
    }

    [Fact]
    public void Plan_restores_servers_that_were_scaled_in_manually()
    {
        var world = new World()
            .HasInGit(Cluster)
            .Has(Cluster)
            .HasNodesOf(Cluster, (key, json) =>
            {
                if (key.Name == "orders-zookeeper" && key.Type == ResourceType.StatefulSets)
                    json["spec"]!["replicas"] = 2;
            });

        Assert.Null(Assert.Single(world.Plan().Changes).Blocked);
    }

    [Fact]
    public void Plan_blocks_a_switch_between_ZooKeeper_and_KRaft_that_is_not_a_migration()
    {
        var toKRaft = Assert.Single(InSync(Cluster).HasInGit(World.Cluster(version: "3.9.2")).Plan().Changes);
        var toZooKeeper = Assert.Single(InSync(World.Cluster(version: "3.9.2")).HasInGit(Cluster).Plan().Changes);

        Assert.Equal(("ModeChange", "ModeChange"), (toKRaft.Blocked?.Code, toZooKeeper.Blocked?.Code));
        Assert.StartsWith(
            "a migration from ZooKeeper needs spec.controllers with persistent storage;",
            toKRaft.Blocked?.Explanation
        );
    }

    [Theory]
    [InlineData("made-by-kafka", true)]
    [InlineData("another", false)]
    [InlineData(null, false)]
    public void Brokers_are_reconfigured_only_if_their_cluster_id_matches_the_status(
        string? statusClusterId,
        bool isReconfigured
    )
    {
        var cluster = World.InZooKeeper(config: """{"num.io.threads":12}""");
        var world = new World()
            .HasInGit(cluster)
            .HasNodesOf(cluster)
            .Has(cluster, json =>
            {
                if (statusClusterId is not null)
                    json["status"]!["clusterId"] = statusClusterId;
            })
            .HasSetting("num.io.threads", new BrokerSetting(null, null, "8"))
            .HasClusterId("made-by-kafka");

        Assert.Equal(
            isReconfigured,
            world.Plan().Changes.SelectMany(change => change.Effects).OfType<ClusterEffect.Reconfigure>().Any()
        );
    }

    private static World InSync(DesiredResource cluster) =>
        new World().HasInGit(cluster).Has(cluster).HasNodesOf(cluster);

    private static ClusterNode MarkLastServerUnready(ClusterNode node) =>
        node.Pod.Name == "orders-zookeeper-2" ? node with { Pod = node.Pod with { IsReady = false } } : node;
}
