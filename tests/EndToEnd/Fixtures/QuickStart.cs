using System.Globalization;
using GitOpsKafka.TestCluster;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Runs the shell blocks of <c>docs/quick-start.md</c> and compares their output with the page. It replaces the example
/// repository URL, and it omits the two sections that need kind, because the harness provides the cluster, the image
/// and the CLI. Disposing it deletes the namespaces that the page creates for Kafka.
/// </summary>
internal sealed class QuickStart(NodeCluster cluster, string repositoryUrl, ITestOutputHelper output) : IAsyncDisposable
{
    /// <summary>The address of the Kafka that the page starts for the event topic.</summary>
    public const string BootstrapServers = "kafka.gitopskafka-events.svc:9092";

    /// <summary>The file that the page commits.</summary>
    public const string Manifest = "shop.yaml";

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

    private readonly TempFolder _folder = new("quick-start");
    private readonly List<string> _differences = [];

    /// <summary>Runs the page, and fails at the first block that has another exit code than the page states.</summary>
    public async Task RunAsync()
    {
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
                _differences.Add($"{shown.Location} shows\n{missing}\nbut the output is\n{actual}");
        }
    }

    /// <summary>
    /// Asserts that each block printed what the page shows. This is separate from <see cref="RunAsync"/>, so that
    /// outdated output does not hide the results of the assertions that share the installation.
    /// </summary>
    public void AssertOutputMatchedThePage() => Assert.True(_differences.Count == 0, string.Join('\n', _differences));

    public async ValueTask DisposeAsync()
    {
        _folder.Dispose();
        await cluster.Kubectl.GetAsync(
            None,
            "delete",
            "namespace",
            "gitopskafka-events",
            "quick-start",
            "--ignore-not-found",
            "--wait=false"
        );
    }

    private async Task<string> RunBlockAsync(CodeBlock block, Dictionary<string, string?> environment)
    {
        var script = Prologue + block.Text.Replace(ExampleUrl, repositoryUrl, StringComparison.Ordinal);
        var run = await ToolRun.RunAsync("bash", ["-c", script], None, environment, _folder.Path);
        output.WriteLine(
            string.Create(CultureInfo.InvariantCulture, $"{block.Location} ({run.Duration.TotalSeconds:0.0} s)")
        );
        output.WriteLine(run.Output);
        var exitCode = block.Introduction.Contains("exits with 1", StringComparison.Ordinal) ? 1 : 0;
        Assert.True(run.ExitCode == exitCode, $"{block.Location} exited with {run.ExitCode}:\n{run.Output}");
        return run.Output;
    }

    /// <summary>
    /// Creates what the page lists as prerequisites, and returns the environment of the reader's shell.
    /// </summary>
    private async Task<Dictionary<string, string?>> PrepareShellAsync()
    {
        Directory.CreateSymbolicLink(_folder.File("GitOpsKafka"), Checkout.Root);
        await File.WriteAllTextAsync(
            _folder.File(".gitconfig"),
            "[user]\nname = Ada Lovelace\nemail = ada@example.com\n"
        );
        await File.WriteAllTextAsync(
            _folder.File(".commands"),
            $$"""
            gitopskafka() { dotnet "{{Checkout.GetProgramPath("cli")}}" "$@"; }
            kubectl() { "{{TestDependencies.WithNodes.Kubectl}}" "$@"; }

            """
        );
        return new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["HOME"] = _folder.Path,
            ["BASH_ENV"] = _folder.File(".commands"),
            ["KUBECONFIG"] = cluster.KubeconfigPath,
        };
    }
}
