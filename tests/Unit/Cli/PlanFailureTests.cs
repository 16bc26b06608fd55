using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests what a CI job learns from <c>plan</c>. The live topic has 6 partitions.</summary>
public sealed class PlanFailureTests : IDisposable
{
    private const string OneMinute = """{"retention.ms":60000}""";

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("text")]
    [InlineData("markdown")]
    [InlineData("json")]
    public async Task Lower_retention_has_its_risk_and_its_warning_in_every_format(string format)
    {
        var result = await PlanAsync(World.Topic(config: OneMinute), $"--output={format}");

        Assert.Equal(1, result.Code);
        Assert.Matches(@"retention\.ms 7d (→|\\u2192) 1m", result.Output);
        Assert.Contains("[KT-26]", format == "text" ? result.Error : result.Output);
    }

    [Theory]
    [InlineData(6, OneMinute, "denied,blocked,data-loss", 3)]
    [InlineData(6, OneMinute, "warning", 3)]
    [InlineData(6, OneMinute, "blocked", 3)]
    [InlineData(6, OneMinute, "denied,restart,durability", 1)]
    [InlineData(3, "{}", "denied", 3)]
    [InlineData(12, "{}", "denied,blocked,data-loss,access-loss,availability", 1)]
    [InlineData(12, "{}", "skipped-records", 3)]
    [InlineData(6, """{"max.message.bytes":1000}""", "availability", 3)]
    [InlineData(6, "{}", "denied,blocked,data-loss,restart,warning", 0)]
    [InlineData(6, "{}", "unknown", 2)]
    [InlineData(6, "{}", "dataloss", 2)]
    public async Task Selected_condition_has_its_own_exit_code(int partitions, string config, string failOn, int code)
    {
        var result = await PlanAsync(World.Topic(partitions: partitions, config: config), "--fail-on", failOn);

        Assert.Equal(code, result.Code);
    }

    [Fact]
    public async Task Single_file_has_no_warning_that_its_cluster_is_missing()
    {
        var topic = World.Topic(config: """{"compression.type":"zstd"}""");
        _harness.Write("topic.yaml", YamlText.Write(topic.Manifest.Json));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic()));

        var result = await _harness.RunAsync(["plan", "topic.yaml", "--source", "platform", "--fail-on=warning"]);

        Assert.DoesNotContain("GEN-03", result.Error);
        Assert.Equal(1, result.Code);
    }

    [Theory]
    [InlineData("text")]
    [InlineData("markdown")]
    [InlineData("json")]
    public async Task New_topic_is_not_called_safe_without_Kafka(string format)
    {
        var result = await PlanAsync(
            World.Topic("orders.v2", config: OneMinute),
            "--prune=false",
            "--fail-on=unchecked",
            $"--output={format}"
        );

        Assert.Equal(3, result.Code);
        Assert.Contains(
            "may already have the object of a new KafkaTopic (orders.v2)",
            format == "text" ? result.Error : result.Output
        );
    }

    [Fact]
    public async Task Update_of_a_topic_is_checked_without_Kafka()
    {
        var result = await PlanAsync(World.Topic(config: OneMinute), "--fail-on=unchecked");

        Assert.Equal(1, result.Code);
    }

    [Fact]
    public async Task New_topic_is_validated_against_a_cluster_that_is_not_in_the_input()
    {
        _harness.Write("topic.yaml", YamlText.Write(World.Topic(replicas: 5).Manifest.Json));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));

        var result = await _harness.RunAsync(["plan", "topic.yaml", "--source", "platform", "--fail-on=denied"]);

        Assert.Contains("the webhook will deny KafkaTopic/streaming/orders.v1: spec.replicationFactor", result.Error);
        Assert.Equal(3, result.Code);
    }

    [Fact]
    public async Task Blocked_change_fails_the_plan()
    {
        var result = await PlanAsync(
            World.Topic(name: "orders.v2"),
            World.Topic(isProtected: true),
            ["--fail-on=blocked"]
        );

        Assert.Equal(3, result.Code);
        Assert.EndsWith("the plan fails because of --fail-on blocked\n", result.Error);
    }

    [Theory]
    [InlineData("markdown")]
    [InlineData("json")]
    public async Task Failed_query_is_not_reported_as_a_match(string format)
    {
        var result = await PlanAsync(World.Topic(), "--with-kafka", "--fail-on=unknown", $"--output={format}");

        Assert.Equal(3, result.Code);
        Assert.Contains("no known changes; the live state of 1 server is unknown", result.Output);
        Assert.Contains("no broker answered", result.Output);
    }

    [Fact]
    public async Task Failed_query_of_a_server_that_the_manifests_do_not_use_only_warns()
    {
        var other = World.Desired(World.Cluster().Manifest.Json.GetRawText().Replace("streaming", "billing"));
        _harness.Write("billing/README.md", "");
        _harness.Kubernetes.Add(new World().Has(other).HasNodesOf(other));

        var result = await _harness.RunAsync(["plan", "billing", "--prune=false", "--with-kafka", "--fail-on=unknown"]);

        Assert.Contains("KafkaCluster/billing/orders is unknown", result.Error);
        Assert.Equal(0, result.Code);
    }

    [Fact]
    public async Task Checkout_with_another_name_is_planned_as_the_source_of_its_resources()
    {
        _harness.Write("repo/cluster.yaml", YamlText.Write(World.Cluster().Manifest.Json));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic()));

        var result = await _harness.RunAsync(["plan", "repo", "--output=name"]);

        Assert.Contains("planning as GitSource/gitopskafka/platform", result.Error);
        Assert.Equal($"{World.OrdersTopic}\n", result.Output);
    }

    [Fact]
    public async Task Resources_of_two_sources_need_the_source_flag()
    {
        _harness.Write("repo/cluster.yaml", YamlText.Write(World.Cluster().Manifest.Json));
        _harness.Write("repo/topic.yaml", YamlText.Write(World.Topic().Manifest.Json));
        _harness.Kubernetes.Add(
            new World()
                .Has(World.Cluster())
                .Has(World.Topic(), json => json["metadata"]!["labels"]!["gitopskafka.io/source"] = "shop_topics")
        );

        var result = await _harness.RunAsync(["plan", "repo"]);

        Assert.Contains("managed by platform and shop/topics; select the source to plan with --source", result.Error);
        Assert.Equal(2, result.Code);
    }

    private Task<CliResult> PlanAsync(DesiredResource topic, params string[] options) =>
        PlanAsync(topic, World.Topic(), options);

    private Task<CliResult> PlanAsync(DesiredResource topic, DesiredResource live, string[] options)
    {
        _harness.Write("platform/cluster.yaml", YamlText.Write(World.Cluster().Manifest.Json));
        _harness.Write("platform/topic.yaml", YamlText.Write(topic.Manifest.Json));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(live));
        return _harness.RunAsync(["plan", "platform", "--source", "platform", .. options]);
    }
}
