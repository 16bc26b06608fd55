using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class LostMachineTests
{
    [Theory]
    [InlineData("True", "orders-brokers-1 (its machine node-2 is not ready)")]
    [InlineData("False", "orders-brokers-1")]
    public void Unready_pod_names_its_machine_if_the_kubelet_has_stopped_reporting(string containersReady, string text)
    {
        var world = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster())
            .Edit(
                key => key.Name == "orders-brokers-1",
                json =>
                {
                    json["spec"] = new JsonObject { ["nodeName"] = "node-2" };
                    json["status"]!["conditions"] = new JsonArray(
                        ExternalWorld.Condition("Ready", "False", ""),
                        ExternalWorld.Condition("ContainersReady", containersReady, "")
                    );
                }
            );

        var nodes = ClusterNodes.Of((KafkaCluster)World.Cluster().Value, world.Observed).Nodes;

        Assert.Equal(text, Assert.Single(nodes, node => !node.Pod.IsReady).Describe());
    }
}
