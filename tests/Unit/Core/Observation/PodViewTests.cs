using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Observation;

public sealed class PodViewTests
{
    [Fact]
    public void Pod_that_only_has_the_labels_of_a_node_is_ignored()
    {
        var cluster = World.Cluster();
        var world = new World()
            .Has(cluster)
            .HasNodesOf(cluster)
            .Edit(
                key => key.Type == ResourceType.Pods && key.Name == "orders-controllers-2",
                json => json["metadata"]!["name"] = "kcat"
            )
            .Lacks(ResourceType.StatefulSets, "orders-brokers");

        Assert.Equal(
            ["orders-controllers-0", "orders-controllers-1"],
            ClusterNodes.Of((KafkaCluster)cluster.Value, world.Observed).Nodes.Select(node => node.Pod.Name)
        );
        Assert.NotNull(world.PlanOf(cluster));
    }
}
