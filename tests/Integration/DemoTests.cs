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
        AssertReadable(log.Split('\n'));
        AssertEventsAreInCausalOrder(log);
        AssertReadmeShowsAnExcerpt(log);
    }

    private static void AssertReadable(string[] lines)
    {
        Assert.All(lines, line => Assert.True(line.Length <= 120, line));
        Assert.DoesNotContain(lines, line =>
            Regex.IsMatch(line, @"\b1 (change|error|node|producer|resource)s\b|\(s\)")
        );
        Assert.Contains(lines, line => line.EndsWith("[retention.ms]: 604800000 → 60000", StringComparison.Ordinal));
        Assert.Contains(lines, line => line.EndsWith("In another terminal, try:", StringComparison.Ordinal));
    }

    /// <summary>Reduces each step to its commands, events and checks, and compares their order.</summary>
    private static void AssertEventsAreInCausalOrder(string log)
    {
        const string Push = "plan push observed";
        const string Change = "requested started( progressed)* applied";
        string[] expected =
        [
            $"{Push} requested( (?!observed)[a-z]+)+ ✔",
            $"{Push} {Change} ✔",
            $"{Push} {Change} {Change} ✔ ✔ ✔",
            "✔",
            $"push rejected ✔ {Push} {Change} ✔",
            $"edit detected {Change} ✔ ✔",
            "✔ ✔ ✔",
        ];
        var steps = log.Split("\nStep ")[1..];

        Assert.Equal(expected.Length, steps.Length);
        foreach (var (pattern, step) in expected.Zip(steps))
        {
            var words = Regex
                .Matches(
                    step,
                    @"^(\$ .*\b(?<word>plan$|push$|edit)| *[\d.]+s  \w+\.(?<word>\w+)|(?<word>✔))",
                    RegexOptions.Multiline | RegexOptions.ExplicitCapture
                )
                .Select(match => match.Groups["word"].Value);
            Assert.Matches($"^{pattern}$", string.Join(' ', words));
        }
    }

    private static void AssertReadmeShowsAnExcerpt(string log)
    {
        var readme = File.ReadAllText(Path.Combine(Checkout.Root, "README.md"));
        var excerpt = readme.Split("```console\n")[1].Split("```")[0];

        Assert.NotEmpty(excerpt);
        foreach (var part in excerpt.Split("  …\n"))
            Assert.Contains(Normalize(part), Normalize(log), StringComparison.Ordinal);
    }

    /// <summary>Replaces the times and commit hashes, which differ between runs.</summary>
    private static string Normalize(string text) => Regex.Replace(text, @" *\b\d+(\.\d)?s\b|\b[0-9a-f]{8}\b", "_");
}
