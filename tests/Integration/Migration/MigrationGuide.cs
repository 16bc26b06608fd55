using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>Runs the shell blocks of <c>docs/guides/migration.md</c> in the working copy of a platform.</summary>
internal sealed partial class MigrationGuide(LivePlatform platform, ITestOutputHelper output) : IDisposable
{
    private readonly TempFolder _home = new("migration-guide");
    private readonly IReadOnlyList<CodeBlock> _blocks = CodeBlock.Read("docs/guides/migration.md");

    /// <summary>The address that replaces the example address of the old cluster.</summary>
    public string OldAddress { get; set; } = "";

    /// <summary>The path of the client properties for the old cluster.</summary>
    public string ClientProperties => _home.File("client.properties");

    public string YamlOf(string heading) => BlocksOf(heading, "yaml").Single().Text;

    /// <summary>Runs a shell block of a section, asserts its exit code, and returns its output.</summary>
    public Task<string> RunAsync(string heading, int index = 0, int exitCode = 0) =>
        RunScriptAsync(ExampleAddress().Replace(BlocksOf(heading, "sh").ElementAt(index).Text, OldAddress), exitCode);

    public async Task<string> RunScriptAsync(string script, int exitCode = 0)
    {
        var kafka = TestDependencies.Current.Kafka();
        var prologue = $$"""
            exec 2>&1
            set -eo pipefail
            gitopskafka() { dotnet "{{Checkout.GetProgramPath("cli")}}" "$@"; }
            kubectl() { "{{TestDependencies.Current.Kubectl}}" "$@"; }
            PATH="{{kafka.Home}}/bin:{{Path.GetDirectoryName(kafka.Java)}}:$PATH"

            """;
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["HOME"] = _home.Path,
            ["KUBECONFIG"] = platform.Kubeconfig,
            ["LOG_DIR"] = _home.Path,
        };
        var run = await ToolRun.RunAsync(
            "bash",
            ["-c", prologue + script],
            default,
            environment,
            platform.WorkingCopy.Folder
        );
        output.WriteLine($"$ {script}\n{run.Output}");
        Assert.True(run.ExitCode == exitCode, $"{script}\nexited with {run.ExitCode}:\n{run.Output}");
        return run.Output;
    }

    public void Dispose() => _home.Dispose();

    private IEnumerable<CodeBlock> BlocksOf(string heading, string language) =>
        _blocks.Where(block => block.Heading == heading && block.Language == language);

    [GeneratedRegex(@"kafka\.example\.com:[0-9]+")]
    private static partial Regex ExampleAddress();
}
