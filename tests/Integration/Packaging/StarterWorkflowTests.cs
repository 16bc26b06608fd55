using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;

namespace GitOpsKafka.Tests.Integration.Packaging;

/// <summary>Checks the GitHub Actions workflow that <c>gitopskafka init</c> writes.</summary>
public sealed class StarterWorkflowTests
{
    [SkippableFact]
    public async Task Workflow_passes_actionlint()
    {
        var dependencies = TestDependencies.Current;
        Skip.If(dependencies.LintersSkipReason is not null, dependencies.LintersSkipReason);
        using var folder = new TempFolder("starter");
        var services = LiveServices.Create() with { Console = new CliConsole(TextWriter.Null, TextWriter.Null) };
        Assert.Equal(0, await CommandRunner.InvokeAsync(["init", folder.Path], services, CancellationToken.None));

        var run = await ToolRun.RunAsync(
            dependencies.Actionlint!,
            ["-shellcheck", dependencies.ShellCheck!, ".github/workflows/gitopskafka.yaml"],
            CancellationToken.None,
            folder: folder.Path
        );

        Assert.Equal("", run.EnsureSuccess().Output);
    }
}
