using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Usage;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class KubectlPluginTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("/opt/gitopskafka/kubectl-gitopskafka", "kubectl gitopskafka")]
    [InlineData("kubectl-gitopskafka.exe", "kubectl gitopskafka")]
    [InlineData("/opt/kubectl-gitopskafka/gitopskafka", "gitopskafka")]
    [InlineData("/usr/share/dotnet/dotnet", "gitopskafka")]
    [InlineData(null, "gitopskafka")]
    public void Program_name_follows_the_executable(string? path, string name) =>
        Assert.Equal(name, ProgramCommand.NameOf(path));

    [Theory]
    [InlineData("gitopskafka get -n gitopskafka topics", "kubectl gitopskafka get -n gitopskafka topics")]
    [InlineData("cat a.yaml | gitopskafka plan -", "cat a.yaml | kubectl gitopskafka plan -")]
    [InlineData("source <(gitopskafka completion zsh)", "source <(kubectl gitopskafka completion zsh)")]
    [InlineData("# gitopskafka\nNO_COLOR=1 gitopskafka demo", "# gitopskafka\nNO_COLOR=1 kubectl gitopskafka demo")]
    public void Only_the_start_of_a_shell_command_is_renamed(string example, string renamed) =>
        Assert.Equal(renamed, new ProgramCommand("kubectl gitopskafka", "").RenameInCommandLines(example));

    [Theory]
    [InlineData("--help", "\n  kubectl gitopskafka COMMAND [options]\n")]
    [InlineData("--help", "Run 'kubectl gitopskafka COMMAND --help'")]
    [InlineData("help help", "\n  kubectl gitopskafka help audit list\n")]
    [InlineData("reasons RulesBroken", "Details: kubectl gitopskafka docs reference/rules.md\n")]
    [InlineData("audit list --colour", "See 'kubectl gitopskafka audit list --help' for usage.")]
    public async Task Help_and_usage_errors_show_the_plugin_name(string arguments, string expected)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var services = _harness.CreateServices(new CliConsole(output, output)) with
        {
            ProgramName = "kubectl gitopskafka",
        };

        await CommandRunner.InvokeAsync(arguments.Split(' '), services, CancellationToken.None);

        Assert.Contains(expected, output.ToString(), StringComparison.Ordinal);
    }
}
