using GitOpsKafka.Core.Planning.Outlines;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests what the default form of a plan omits, and what it must never omit.</summary>
public sealed class PlanOutlineTests : IDisposable
{
    private const string OldVolume = """{"id":0,"size":"1Ti"}""";
    private const string NewVolume = """{"id":1,"size":"1Ti"}""";
    private const string Internals = @"gitopskafka\.io/|FACTS|spec\.template|containers\[|StatefulSet|ConfigMap";

    private readonly CliHarness _harness = new();
    private readonly World _live = new World().Has(Cluster()).HasNodesOf(Cluster());

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData($"{OldVolume},{NewVolume}")]
    [InlineData(NewVolume)]
    public async Task New_version_and_volume_take_at_most_15_lines_without_internals(string volumes)
    {
        var result = await PlanAsync(Cluster("4.3.2", volumes));

        var text = result.Output + result.Error;
        Assert.True(text.TrimEnd().Split('\n').Length <= 15, text);
        Assert.DoesNotMatch(Internals, text);
        Assert.Contains(
            "    1. upgrade Kafka 4.3.1 → 4.3.2\n"
                + "    2. restart 6 nodes because of spec.brokers.storage.volumes, spec.version: "
                + "orders-controllers-{0,1,2}, orders-brokers-{0,1,2}\n",
            text
        );
        Assert.Equal(volumes == NewVolume, text.Contains("3. retire volume 0", StringComparison.Ordinal));
        Assert.Contains("  generated objects: 2 to update, 1 to replace", text);
        Assert.EndsWith("1 to update; 6 nodes to restart\n", text);
    }

    [Fact]
    public async Task Comment_shows_the_effects_before_its_collapsed_sections()
    {
        var result = await PlanAsync(Cluster("4.3.2", NewVolume), "--output=markdown");

        Assert.DoesNotMatch(Internals, result.Output);
        Assert.Matches("(?s)upgrade Kafka.*restart 6 nodes.*retire volume 0.*<details>", result.Output);
    }

    [Theory]
    [InlineData("--details")]
    [InlineData("--details --output=markdown")]
    [InlineData("--output=json")]
    public async Task Details_and_json_list_the_generated_objects(string options)
    {
        var result = await PlanAsync(Cluster("4.3.2"), options.Split(' '));

        Assert.Equal(1, result.Code);
        Assert.Contains("update StatefulSet/streaming/orders-brokers: spec.template.", result.Output);
    }

    /// <summary>Kafka documents log.retention.hours as read-only, and log.cleaner.threads as cluster-wide.</summary>
    [Fact]
    public async Task Restart_names_only_the_fields_that_cause_it()
    {
        var result = await PlanAsync(Cluster(config: """{"log.retention.hours":720,"log.cleaner.threads":2}"""));

        Assert.Contains("nodes because of spec.config[log.retention.hours]: ", result.Output);
    }

    [Theory]
    [InlineData("4.3.1", "orders-brokers: spec.template.spec.containers[name=kafka].image")]
    [InlineData("4.3.2", "orders-brokers, which already differs: spec.template.spec.containers[name=kafka].image\n")]
    public async Task Drift_is_listed_with_or_without_an_edit_of_the_same_field(string version, string expected)
    {
        _live.Edit(
            key => key.Type == ResourceType.StatefulSets && key.Name == "orders-brokers",
            json => json["spec"]!["template"]!["spec"]!["containers"]![0]!["image"] = "example.com/kafka:hotfix"
        );

        var result = await PlanAsync(Cluster(version));

        Assert.Contains($"update StatefulSet/streaming/{expected}", result.Output);
        Assert.Matches(@"restart \d nodes because of .*\.image", result.Output);
    }

    [Fact]
    public async Task Missing_object_is_listed_beside_an_edit()
    {
        _live.Lacks(ResourceType.Services, "orders-bootstrap");

        var result = await PlanAsync(Cluster("4.3.2"));

        Assert.Contains("create Service/streaming/orders-bootstrap, which is missing\n", result.Output);
    }

    [Fact]
    public void Deleted_volume_and_pod_template_without_a_restart_effect_are_listed()
    {
        var pvc = new ObjectKey(ResourceType.PersistentVolumeClaims, "streaming", "data-1-orders-brokers-0");
        var change = _live.PlanOf(Cluster("4.3.2"));
        var effects = change
            .Effects.RemoveAll(effect => effect is IRestartEffect)
            .Add(new Effect.DeleteObject(pvc, "uid") { RetainsData = true });

        var lines = ChangeOutline.Brief(change with { Effects = effects }, _live.Observed).Effects.ToList();

        Assert.Contains($"delete {pvc}", lines);
        Assert.Contains("update the pod template of StatefulSet/streaming/orders-brokers", lines);
    }

    [Fact]
    public void Objects_of_a_new_cluster_are_only_counted()
    {
        var world = new World();
        var change = world.PlanOf(Cluster());

        var outline = ChangeOutline.Brief(change, world.Observed);

        Assert.Empty(outline.Effects);
        Assert.Equal($"{change.Effects.Length - 1} to create", outline.GeneratedObjects);
    }

    /// <summary>The live cluster requests no memory (KC-059), and the edit mixes two changes (KC-069).</summary>
    [Theory]
    [InlineData("--output=text", false, 1)]
    [InlineData("--output=markdown", false, 1)]
    [InlineData("--output=json", true, 1)]
    [InlineData("--details", true, 1)]
    [InlineData("--fail-on=warning", true, 3)]
    public async Task Existing_warnings_are_only_counted(string option, bool areListed, int code)
    {
        var result = await PlanAsync(Cluster("4.3.2", NewVolume), option);

        var text = option is "--output=markdown" or "--output=json" ? result.Output : result.Error;
        Assert.Equal(code, result.Code);
        Assert.Contains("[KC-069]", text);
        Assert.Equal(areListed, text.Contains("[KC-059]", StringComparison.Ordinal));
        Assert.Equal(!areListed, text.Contains("2 warnings that this plan does not cause", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Existing_warning_that_a_restart_blocks_producers_is_listed_with_a_restart()
    {
        const string Config = """{"default.replication.factor":3,"min.insync.replicas":3}""";
        _live.Has(Cluster(config: Config)).HasNodesOf(Cluster(config: Config));

        Assert.Contains("[KC-014]", (await PlanAsync(Cluster("4.3.2", config: Config))).Error);
    }

    [Fact]
    public async Task Tolerated_error_that_keeps_a_node_from_starting_is_listed_with_a_restart()
    {
        const string Config = """{"num.io.threads":0}""";
        _live.Has(Cluster(config: Config)).HasNodesOf(Cluster(config: Config));

        var result = await PlanAsync(Cluster("4.3.2", config: Config));

        Assert.Equal(1, result.Code);
        Assert.Contains("spec.config[num.io.threads]", result.Error);
    }

    private static DesiredResource Cluster(
        string version = "4.3.1",
        string volumes = OldVolume,
        string config = """{"log.cleaner.threads":1}"""
    ) =>
        World.ClusterOf(
            $$"""
            "version":"{{version}}","config":{{config}},
            "controllers":{"replicas":3,"storage":{"volumes":[{{OldVolume}}]} },
            "brokers":{"replicas":3,"storage":{"volumes":[{{volumes}}]} }
            """
        );

    private Task<CliResult> PlanAsync(DesiredResource desired, params string[] options)
    {
        _harness.Write("platform/orders.yaml", YamlText.Write(desired.Manifest.Json));
        _harness.Kubernetes.Add(_live);
        return _harness.RunAsync(["plan", "platform", "--source", "platform", .. options]);
    }
}
