using GitOpsKafka.Cli.Docs;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class DocsCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("docs", "README.md")]
    [InlineData("docs docs/guides/storage.md", "guides/storage.md")]
    [InlineData("docs ../guides/storage.md", "guides/storage.md")]
    [InlineData("docs Clusters", "guides/clusters.md")]
    public async Task Page_is_printed_unchanged(string line, string page)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", page));

        Assert.Equal(new CliResult(0, text, ""), await _harness.RunAsync(line.Split(' ')));
    }

    [Fact]
    public async Task Link_from_a_message_prints_only_its_section()
    {
        var result = await _harness.RunAsync("docs", "docs/guides/storage.md#expand-volumes.");

        Assert.StartsWith("## Expand volumes\n", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("\n## ", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void Section_includes_its_subsections_and_code_comments()
    {
        const string First = "## A team's `topic`\n```sh\n# comment\n```\n### Self-healing\ntext";
        List<PageSection> expected =
        [
            new("a-teams-topic", First),
            new("self-healing", "### Self-healing\ntext"),
            new("last", "## Last\nend"),
        ];

        Assert.Equal(expected, PageSection.AllOf($"{First}\n\n## Last\nend\n").ToList());
    }

    [Theory]
    [InlineData("guides/storgae.md", "page guides/storgae.md not found; did you mean storage?")]
    [InlineData("xyz", "page xyz not found; run 'gitopskafka docs' for the table of contents")]
    [InlineData(
        "storage#expand-volume",
        "section expand-volume not found in guides/storage.md; did you mean expand-volumes?"
    )]
    [InlineData("storage#xyz", "section xyz not found in guides/storage.md; omit the section to print the whole page")]
    public async Task Unknown_link_is_reported_with_a_remedy(string link, string error) =>
        Assert.Equal(new CliResult(1, "", $"error: {error}\n"), await _harness.RunAsync("docs", link));
}
