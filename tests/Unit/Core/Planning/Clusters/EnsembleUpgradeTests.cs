using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

/// <summary>
/// Tests clusters that were upgraded from an older release to Kafka 3.9, the last release with ZooKeeper.
/// </summary>
public sealed class EnsembleUpgradeTests
{
    private static readonly DesiredResource Cluster = World.InZooKeeper();

    [Theory]
    [InlineData("3.8-IV0", true)]
    [InlineData("3.9-IV0", false)]
    [InlineData(null, false)]
    public void Protocol_version_is_pinned_only_while_it_is_older_than_the_release(string? protocol, bool isPinned)
    {
        var config = ClusterRenderer
            .Render((KafkaCluster)Cluster.Value, "uid-1", protocol)
            .Single(rendered => rendered.Key.Name == "orders-brokers-config");

        Assert.Equal(
            isPinned,
            config
                .At("data", "server.properties")!
                .Value.GetString()!
                .Contains("\ninter.broker.protocol.version=3.8-IV0\n", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Plan_raises_the_protocol_version_in_a_separate_change()
    {
        var change = Assert.Single(Upgraded("3.8-IV0").Plan().Changes);

        Assert.Equal(
            new ClusterEffect.Finalize("3.8-IV0", "3.9-IV0") { IsProtocolUpgrade = true },
            Assert.Single(change.Effects)
        );
        Assert.Equal(RiskClass.Restart, change.Risk);
    }

    /// <summary>The restart is planned even if the worker that raised the protocol version has terminated.</summary>
    [Fact]
    public void Plan_restarts_the_brokers_once_the_status_has_the_new_protocol_version()
    {
        var raised = Upgraded("3.8-IV0")
            .Edit(key => key == Cluster.Manifest.Key, json => json["status"]!["metadataVersion"] = "3.9-IV0");

        var restart = Assert.Single(Assert.Single(raised.Plan().Changes).Effects.OfType<ClusterEffect.RestartNodes>());
        Assert.Equal(["orders-brokers-0", "orders-brokers-1", "orders-brokers-2"], restart.Pods.AsEnumerable());
    }

    /// <summary>
    /// Kafka 3.9 with a later protocol version stands in for an older release with the protocol version of 3.9.
    /// </summary>
    [Theory]
    [InlineData("4.0-IV0", "MetadataTooNew")]
    [InlineData("3.8-IV0", null)]
    public void Plan_blocks_a_release_that_is_older_than_the_protocol_version(string protocol, string? code)
    {
        var change = Assert.Single(
            Upgraded(protocol).HasInGit(World.InZooKeeper(config: """{"queued.max.requests":800}""")).Plan().Changes
        );

        Assert.Equal(code, change.Blocked?.Code);
    }

    /// <summary>
    /// Creates a world in which all nodes run the desired release and use the given protocol version.
    /// </summary>
    private static World Upgraded(string protocol) =>
        new World()
            .HasInGit(Cluster)
            .Has(Cluster, json => json["status"]!["metadataVersion"] = protocol)
            .HasNodesOf(Cluster);
}
