using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>The source streaming/a has two topics, and its folder only one. Another source has the cluster.</summary>
public sealed class PlanSourceTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public PlanSourceTests()
    {
        var source = World.Manifest("GitSource", "a", """ "url":"https://git.example.com/a.git" """);
        var live = new World().Has(source).Has(World.Cluster()).HasNodesOf(World.Cluster());
        foreach (var topic in new[] { World.Topic(), World.Topic("removed") })
            live.Has(topic, json => json["metadata"]!["labels"]!["gitopskafka.io/source"] = "streaming_a");
        _harness.Kubernetes.Add(live);
        Write("a", World.Topic());
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("streaming/a")]
    [InlineData("a")]
    public async Task Deletion_fails_the_gate_with_the_full_or_the_bare_name(string source)
    {
        var result = await _harness.RunAsync("plan", "a", "--source", source, "--fail-on=data-loss");

        Assert.Equal(3, result.Code);
        Assert.Contains("! delete KafkaTopic/streaming/removed", result.Output);
    }

    [Fact]
    public async Task Misspelled_source_is_an_error_that_names_the_owner()
    {
        var result = await _harness.RunAsync("plan", "a", "--source", "streaming/aa");
        var moved = await _harness.RunAsync("plan", "a", "--source", "streaming/aa", "--prune=false");

        Assert.Equal((2, 1), (result.Code, moved.Code));
        Assert.Contains("use --source streaming/a,", result.Error);
    }

    [Theory]
    [InlineData("--source=streaming/aa", 2)]
    [InlineData("--details", 1)]
    public async Task Plan_that_replaces_every_manifest_of_an_unknown_source_names_the_installed_ones(
        string flag,
        int code
    )
    {
        Write("b", World.Topic("added"));

        var result = await _harness.RunAsync("plan", "b", flag);

        Assert.Equal(code, result.Code);
        Assert.Contains("deletions are unknown", result.Error);
        Assert.Contains("--source streaming/a", result.Error);
    }

    [Fact]
    public async Task First_installation_is_planned_without_a_source()
    {
        using var empty = new CliHarness();
        empty.Write("a/topic.yaml", YamlText.Write(World.Topic().Manifest.Json));

        var result = await empty.RunAsync("plan", "a", "--source", "platform");

        Assert.Equal(1, result.Code);
    }

    [Theory]
    [InlineData("text")]
    [InlineData("name")]
    [InlineData("markdown")]
    [InlineData("json")]
    [InlineData("yaml")]
    public async Task New_source_has_a_notice_that_fails_no_gate(string format)
    {
        Write("b", World.Topic("added"));

        var result = await _harness.RunAsync(
            "plan",
            "b",
            "--source",
            "streaming/b",
            "--prune=false",
            "--fail-on=warning",
            "-o",
            format
        );

        Assert.Equal(1, result.Code);
        Assert.Contains("streaming/b is not installed", format is "text" or "name" ? result.Error : result.Output);
    }

    [Fact]
    public async Task Live_cluster_of_another_source_is_not_reported_as_missing()
    {
        Write("a", World.Topic(partitions: 12));

        var result = await _harness.RunAsync("plan", "a", "--source", "streaming/a");

        Assert.Contains("spec.partitions: 6 → 12", result.Output);
        Assert.DoesNotContain("GEN-03", result.Error);
    }

    private void Write(string folder, DesiredResource resource) =>
        _harness.Write($"{folder}/{resource.Key.Name}.yaml", YamlText.Write(resource.Manifest.Json));
}
