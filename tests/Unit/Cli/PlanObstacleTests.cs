using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the obstacles to a change that are outside its source and the generated objects.</summary>
public sealed class PlanObstacleTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public PlanObstacleTests() => _harness.Write("platform/orders.yaml", YamlText.Write(World.Cluster().Manifest.Json));

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Foreign_object_is_a_rejection()
    {
        var foreign = JsonNode.Parse("""{"metadata": {"name": "orders-brokers", "namespace": "streaming"}}""")!;
        _harness.Kubernetes.Add(KubeObject.Of(ResourceType.StatefulSets, foreign));

        var result = await _harness.RunAsync("plan", "platform", "--fail-on=denied");

        Assert.Equal(3, result.Code);
        Assert.Contains("[NameTaken]", result.Error);
    }

    [Fact]
    public async Task Field_with_a_feature_gate_has_a_note()
    {
        var cluster = World.Cluster().Manifest.ToNode();
        cluster["spec"]!["brokers"]!["template"] = JsonNode.Parse(
            """
            {"topologySpreadConstraints": [
              {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule", "matchLabelKeys": ["app"]}]}
            """
        );
        _harness.Write("platform/orders.yaml", YamlText.Write(World.Desired(cluster.ToJsonString()).Manifest.Json));

        var result = await _harness.RunAsync("plan", "platform");

        Assert.Contains("FieldNotSupported", result.Error);
    }

    [Theory]
    [InlineData("""{"file": "carts.yaml", "otherSource": "GitSource/streaming/shop"}""", 3)]
    [InlineData("""{"file": "carts.yaml"}""", 1)]
    public async Task Reported_block_counts_if_another_source_causes_it(string block, int code)
    {
        var status = $$"""
            {"observedGeneration": 2, "conditions": [{"type": "Blocked", "status": "True", "reason": "ManifestIgnored",
              "message": "carts.yaml still describes this resource", "details": {"block": {{block}} } }]}
            """;
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));
        _harness.Kubernetes.Add(KubernetesFake.Topic("carts", status));

        var result = await _harness.RunAsync("plan", "platform", "--fail-on=blocked");

        Assert.Equal(code, result.Code);
    }
}
