namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Runs the shell blocks of <c>docs/quick-start.md</c> and compares their output with the page. It replaces the example
/// repository URL, and it omits the two sections that need kind, because the harness provides the cluster, the image
/// and the CLI.
/// </summary>
internal sealed class QuickStart(EmptyCluster cluster)
{
    private const string ExampleUrl = "https://git.example.com/platform.git";

    /// <summary>
    /// Runs before each block. It carries exported variables over to the next block, as one shell would.
    /// </summary>
    private const string Prologue = """
        exec 2>&1
        if [ -f .variables ]; then . ./.variables; fi
        trap 'export -p > .variables' EXIT
        set -eo pipefail

        """;

    private static readonly string[] SectionsThatNeedKind = ["1. Build GitOpsKafka", "Clean up"];

    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>Runs the page, and fails at the first block that has another exit code than the page states.</summary>
    /// <returns>The differences between the output and the page; empty if there are none.</returns>
    public async Task<List<string>> RunAsync()
    {
        var differences = new List<string>();
        var environment = await PrepareShellAsync();
        var blocks = CodeBlock.Read("docs/quick-start.md");
        foreach (var (index, block) in blocks.Index())
        {
            if (block.Language != "sh" || SectionsThatNeedKind.Contains(block.Heading))
                continue;
            var actual = await RunBlockAsync(block, environment);
            if (
                blocks.ElementAtOrDefault(index + 1) is { Language: "text" } shown
                && ExpectedOutput.FindMissingLine(shown.Text, actual) is { } missing
            )
                differences.Add($"{shown.Location} shows\n{missing}\nbut the output is\n{actual}");
        }

        return differences;
    }

    private async Task<string> RunBlockAsync(CodeBlock block, Dictionary<string, string?> environment)
    {
        var script = Prologue + block.Text.Replace(ExampleUrl, cluster.Repository.GitUrl, StringComparison.Ordinal);
        var run = await ToolRun.RunAsync("bash", ["-c", script], None, environment, cluster.Home);
        cluster.Output.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"{block.Location} ({run.Duration.TotalSeconds:0.0} s)")
        );
        cluster.Output.WriteLine(run.Output);
        var exitCode = block.Introduction.Contains("exits with 1", StringComparison.Ordinal) ? 1 : 0;
        Assert.True(run.ExitCode == exitCode, $"{block.Location} exited with {run.ExitCode}:\n{run.Output}");
        return run.Output;
    }

    /// <summary>
    /// Creates what the page lists as prerequisites, and returns the environment of the reader's shell.
    /// </summary>
    private async Task<Dictionary<string, string?>> PrepareShellAsync()
    {
        Directory.CreateSymbolicLink(Path.Combine(cluster.Home, "GitOpsKafka"), Checkout.Root);
        await File.WriteAllTextAsync(
            Path.Combine(cluster.Home, ".gitconfig"),
            "[user]\nname = Ada Lovelace\nemail = ada@example.com\n"
        );
        await File.WriteAllTextAsync(
            Path.Combine(cluster.Home, ".commands"),
            $$"""
            gitopskafka() { dotnet "{{Checkout.GetProgramPath("cli")}}" "$@"; }
            kubectl() { "{{TestDependencies.Current.Kubectl}}" "$@"; }

            """
        );
        return new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["HOME"] = cluster.Home,
            ["BASH_ENV"] = Path.Combine(cluster.Home, ".commands"),
            ["KUBECONFIG"] = cluster.Nodes.KubeconfigPath,
        };
    }
}
