namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>Checks the scripts and the stylesheets of the console.</summary>
public sealed class WebLintTests
{
    private static readonly string Assets = Path.Combine(Checkout.Root, "console", "Ui", "Assets");

    private static TestDependencies Dependencies => TestDependencies.Current;

    [SkippableFact]
    public async Task Scripts_and_stylesheets_pass_the_linter_and_are_formatted()
    {
        Skip.If(Dependencies.WebLintersSkipReason is not null, Dependencies.WebLintersSkipReason);

        var run = await ToolRun.RunAsync(
            Dependencies.Biome!,
            ["check", "--error-on-warnings", "--colors=off", "."],
            CancellationToken.None,
            folder: Assets
        );

        Assert.True(run.ExitCode == 0, $"{run.Error}\nRun '{Dependencies.Biome} check --write' in {Assets}.");
    }

    [SkippableFact]
    public async Task Scripts_match_their_type_annotations()
    {
        Skip.If(Dependencies.WebLintersSkipReason is not null, Dependencies.WebLintersSkipReason);
        // The Playwright package contains Node.js for this platform.
        var nodeFolder = Path.Combine(AppContext.BaseDirectory, ".playwright", "node");
        var node = Directory.GetFiles(nodeFolder, "node", SearchOption.AllDirectories).Single();

        var run = await ToolRun.RunAsync(
            node,
            [Dependencies.Tsc!, "-p", "jsconfig.json"],
            CancellationToken.None,
            folder: Assets
        );

        Assert.True(run.ExitCode == 0, run.Output + run.Error);
    }
}
