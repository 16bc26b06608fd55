using GitOpsKafka.Cli.Docs;
using GitOpsKafka.Tests.Unit.Docs;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class ReasonsCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task List_has_every_reason()
    {
        var rows = (await _harness.RunAsync("reasons")).Output.TrimEnd().Split('\n').Skip(1);

        Assert.Equal(
            ReasonsPage.Names.Order(StringComparer.OrdinalIgnoreCase).ToList(),
            rows.Select(row => row.Split(' ')[0]).ToList()
        );
    }

    [Theory]
    [InlineData("topicready", "TopicReady  Ready and in progress\n  The last accepted change was applied.\n")]
    [InlineData(
        "ConnectorFailed",
        "ConnectorFailed  Failures and waits\n  The connector or one of its tasks failed.\n"
            + "  Remedy: Fix the error in the message, then restart the connector.\n"
            + "  Details: gitopskafka docs guides/kafka-connect.md#restart-a-failed-connector\n"
    )]
    public async Task Reason_is_explained(string name, string text) =>
        Assert.Equal(new CliResult(0, text, ""), await _harness.RunAsync("reasons", name));

    [Theory]
    [InlineData("NameTaken  Failures and waits")]
    [InlineData("NameTaken  Git sources")]
    [InlineData("NameTaken  Cluster health (ObjectsHealthy=False)")]
    public async Task Each_meaning_of_a_name_is_shown(string heading) =>
        Assert.Contains(heading, (await _harness.RunAsync("reasons", "NameTaken")).Output.Split('\n'));

    [Fact]
    public async Task Json_has_the_remedy_and_the_links()
    {
        var reason = JsonElement.Parse((await _harness.RunAsync("reasons", "RulesBroken", "-o", "json")).Output)[0];

        Assert.Equal("RulesBroken", reason.GetProperty("name").GetString());
        Assert.Equal("Blocked changes", reason.GetProperty("category").GetString());
        Assert.Equal("Fix the violations in the message.", reason.GetProperty("remedy").GetString());
        Assert.Equal("reference/rules.md", reason.GetProperty("links")[0].GetString());
    }

    [Theory]
    [InlineData("NameTakne", "did you mean NameTaken?")]
    [InlineData("xyz", "run 'gitopskafka reasons' to list the reasons")]
    public async Task Unknown_reason_is_reported_with_a_remedy(string name, string remedy) =>
        Assert.Equal(
            new CliResult(1, "", $"error: reason {name} not found; {remedy}\n"),
            await _harness.RunAsync("reasons", name)
        );

    [Fact]
    public async Task Docs_prints_every_link_of_every_reason()
    {
        var links = ReasonCatalog.Load().SelectMany(reason => reason.Links).ToHashSet(StringComparer.Ordinal);

        Assert.NotEmpty(links);
        foreach (var link in links)
        {
            var result = await _harness.RunAsync("docs", link);

            Assert.True(result.Code == 0, result.Error);
        }
    }
}
