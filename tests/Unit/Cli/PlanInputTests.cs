using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// The source has a live cluster and a live topic. The input changes the topic and omits the cluster.
/// </summary>
public sealed class PlanInputTests : IDisposable
{
    private const string Update = "~ update KafkaTopic/streaming/orders.v1\n";
    private const string Delete = "delete KafkaCluster/streaming/orders";

    private readonly CliHarness _harness = new();

    public PlanInputTests()
    {
        var live = new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic(partitions: 6));
        _harness.Kubernetes.Add(live);
        _harness.Input = YamlText.Write(World.Topic(partitions: 12).Manifest.Json);
        _harness
            .Write("topics/orders.yaml", _harness.Input)
            .Write("apps/namespace.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: streaming}\n")
            .Commit("Add partitions");
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("topics/orders.yaml")]
    [InlineData("-")]
    [InlineData("topics", "apps")]
    public async Task Partial_input_plans_deletions_only_with_prune(params string[] paths)
    {
        var partial = await _harness.RunAsync(["plan", .. paths]);
        var pruned = await _harness.RunAsync(["plan", .. paths, "--prune"]);

        Assert.Equal(1, partial.Code);
        Assert.StartsWith(Update, partial.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(Delete, partial.Output, StringComparison.Ordinal);
        Assert.Contains("add --prune", partial.Error, StringComparison.Ordinal);
        Assert.Contains(Delete, pruned.Output, StringComparison.Ordinal);
    }

    /// <summary>
    /// The colors depend on how the lines of the plan start, so a reworded line would lose its color.
    /// </summary>
    [Theory]
    [InlineData("  risk: ")]
    [InlineData("  blocked: ")]
    [InlineData("  from ")]
    public async Task Remarks_of_a_plan_are_colored(string start)
    {
        using var output = new StringWriter();
        var services = _harness.CreateServices(new CliConsole(output, TextWriter.Null, isOutputColored: true));
        await CommandRunner.InvokeAsync(["plan"], services, CancellationToken.None);
        _harness.Write("topics/orders.yaml", YamlText.Write(World.Topic(partitions: 1).Manifest.Json));
        await CommandRunner.InvokeAsync(["plan"], services, CancellationToken.None);

        Assert.Matches($"\e\\[[1-9][0-9;]*m{start}", output.ToString());
    }

    [Fact]
    public async Task Input_from_the_repository_belongs_to_its_source()
    {
        foreach (var path in new[] { "-", "topics/orders.yaml" })
        {
            var plan = JsonElement.Parse((await _harness.RunAsync("plan", path, "-o", "json")).Output);

            Assert.Equal("GitSource/gitopskafka/platform", plan.GetProperty("source").GetString());
        }
    }

    [Theory]
    [InlineData(".")]
    [InlineData(".", "--revision", "HEAD")]
    public async Task Deletion_of_a_resource_that_sourceignore_hides_is_blocked(params string[] arguments)
    {
        _harness
            .Write("cluster.yaml", YamlText.Write(World.Cluster().Manifest.Json))
            .Write(".sourceignore", "topics/")
            .Commit("Hide the topics from Flux");

        var result = await _harness.RunAsync(["plan", .. arguments]);

        Assert.Equal(1, result.Code);
        Assert.Contains("delete KafkaTopic/streaming/orders.v1", result.Output, StringComparison.Ordinal);
        Assert.Contains("topics/orders.yaml still describes this resource", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Empty_standard_input_is_never_planned()
    {
        _harness.Input = "";

        var result = await _harness.RunAsync("plan", "-", "--prune");

        Assert.Equal((2, ""), (result.Code, result.Output));
    }

    [Fact]
    public async Task Plan_counts_skipped_documents_and_lists_them_when_verbose()
    {
        var result = await _harness.RunAsync("plan", ".", "-o", "json", "--verbose");

        Assert.Equal(1, JsonElement.Parse(result.Output).GetProperty("skipped").GetInt32());
        Assert.Contains("apps/namespace.yaml:1: skipped: v1 Namespace", result.Error, StringComparison.Ordinal);
        Assert.Contains("\n1 document skipped\n", result.Error, StringComparison.Ordinal);
    }
}
