namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>The live brokers still have a node selector key and a pull secret that the cluster no longer has.</summary>
public sealed class PodTemplateRemovalTests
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

    private static readonly DesiredResource Full = ClusterWith(
        """{"nodeSelector": {"pool": "kafka", "disk": "ssd"}, "imagePullSecrets": [{"name": "mirror"}]}"""
    );

    [Fact]
    public void Commit_that_removes_them_changes_the_StatefulSet() =>
        Assert.Equal(Removals, DifferencesIn(new World().Has(Full)));

    [Fact]
    public void Worker_removes_them_after_a_crash_that_follows_the_write_of_the_cluster() =>
        Assert.Equal(Removals, DifferencesIn(new World().Has(Reduced)));

    private static IEnumerable<string> DifferencesIn(World world) =>
        WritesIn(world)
            .Where(apply => apply.Desired.Key.Type.Kind == "StatefulSet")
            .SelectMany(apply => apply.Deltas)
            .Select(delta => delta.Path);

    private static IEnumerable<Effect.ApplyObject> WritesIn(World world)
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
        var change = Planner.PlanOne(Reduced, World.Commit, world.Observed);
        return change is null ? [] : change.Effects.OfType<Effect.ApplyObject>();
    }

    private static DesiredResource ClusterWith(string template)
    {
        var json = World.Cluster().Manifest.ToNode();
        json["spec"]!["brokers"]!["template"] = JsonNode.Parse(template);
        return World.Desired(json.ToJsonString());
    }
}
