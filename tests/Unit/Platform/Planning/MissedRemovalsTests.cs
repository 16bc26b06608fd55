using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Tests.Unit.Platform.Planning;

/// <summary>The live brokers still have a node selector key and a pull secret that the cluster no longer has.</summary>
public sealed class MissedRemovalsTests
{
    /// <summary>The ownership that Kubernetes 1.34 records.</summary>
    private const string ManagedFields = """
        [{"manager": "gitopskafka", "operation": "Apply", "fieldsV1": {"f:spec": {"f:template": {"f:spec": {
          "f:nodeSelector": {}, "f:imagePullSecrets": {"k:{\"name\":\"mirror\"}": {}}}}}}}]
        """;

    private static readonly string[] Removals =
    [
        "spec.template.spec.imagePullSecrets[name=mirror]",
        "spec.template.spec.nodeSelector[disk]",
    ];

    private static readonly DesiredResource Reduced = ClusterWith("""{"nodeSelector": {"pool": "kafka"}}""");

    [Fact]
    public void Commit_that_removes_them_changes_the_StatefulSet()
    {
        var full = ClusterWith(
            """{"nodeSelector": {"pool": "kafka", "disk": "ssd"}, "imagePullSecrets": [{"name": "mirror"}]}"""
        );

        Assert.Equal(Removals, DifferencesIn(new World().Has(full)));
    }

    [Fact]
    public void Worker_removes_them_after_it_has_applied_the_cluster()
    {
        var world = new World().Has(Reduced).ReplaceSpec(Reduced);

        Assert.Equal(Removals, DifferencesIn(world));
    }

    [Fact]
    public void Upgrade_does_not_restart_the_nodes_of_an_unchanged_cluster() =>
        Assert.Empty(DifferencesIn(new World().Has(Reduced)));

    private static IEnumerable<string> DifferencesIn(World world)
    {
        world
            .HasNodesOf(Reduced)
            .Edit(
                key => key is { Type.Kind: "StatefulSet", Name: "orders-brokers" },
                live =>
                {
                    var pod = live["spec"]!["template"]!["spec"]!;
                    pod["nodeSelector"]!["disk"] = "ssd";
                    pod["imagePullSecrets"] = JsonNode.Parse("""[{"name": "mirror"}]""");
                    live["metadata"]!["managedFields"] = JsonNode.Parse(ManagedFields);
                }
            );
        return ClusterObjects
            .Of((KafkaCluster)Reduced.Value, world.GetLive(Reduced.Key).Uid, world.Observed)
            .Outdated.SelectMany(child => child.Deltas)
            .Select(delta => delta.Path);
    }

    private static DesiredResource ClusterWith(string template)
    {
        var json = World.Cluster().Manifest.ToNode();
        json["spec"]!["brokers"]!["template"] = JsonNode.Parse(template);
        return World.Desired(json.ToJsonString());
    }
}
