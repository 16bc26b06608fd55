using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests <c>gitopskafka demo</c> with its embedded defaults.</summary>
public sealed class DemoTests(ITestOutputHelper output)
{
    private static readonly CancellationToken None = CancellationToken.None;

    /// <summary>
    /// The demo starts serving only if every step had its expected result. Its exit code reports the same.
    /// </summary>
    [Fact]
    public async Task Demo_runs_without_dependencies_and_serves_the_other_commands()
    {
        using var folder = new TempFolder("demo");
        await using var demo = ChildProcess.Start(
            "demo",
            "dotnet",
            [Checkout.GetProgramPath("cli"), "demo", "--serve"],
            folder.File("demo.log")
        );
        await demo.WaitUntilAsync(
            _ =>
                Task.FromResult(
                    File.Exists(demo.LogFile)
                        && File.ReadAllText(demo.LogFile).Contains("Commit to ", StringComparison.Ordinal)
                ),
            TimeSpan.FromMinutes(3),
            None
        );
        var log = await File.ReadAllTextAsync(demo.LogFile);
        output.WriteLine(log);
        var environment = Regex
            .Matches(log, @"(KUBECONFIG|GITOPSKAFKA_BOOTSTRAP_SERVERS)=(\S+)")
            .ToDictionary(
                match => match.Groups[1].Value,
                string? (match) => match.Groups[2].Value,
                StringComparer.Ordinal
            );

        var topics = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), "get", "kafkatopics", "-A"],
            None,
            environment
        );
        var verification = await ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), "audit", "verify"],
            None,
            environment
        );

        Assert.Contains("orders.v1", topics.EnsureSuccess().Output, StringComparison.Ordinal);
        output.WriteLine(verification.EnsureSuccess().Output);
        Assert.True(await demo.StopAsync(TimeSpan.FromSeconds(30), None));
        Assert.Equal(0, demo.ExitCode);
    }
}
