using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests <c>gitopskafka demo</c> with its embedded defaults.</summary>
public sealed class DemoTests(ITestOutputHelper output)
{
    /// <summary>The demo exits with 0 only if every step had its expected result.</summary>
    [Fact]
    public async Task Demo_runs_without_dependencies()
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(3));

        var demo = await ToolRun.RunAsync("dotnet", [Checkout.GetProgramPath("cli"), "demo"], timeout.Token);

        var log = demo.Output + demo.Error;
        output.WriteLine(log);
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
        Assert.Contains(lines, line => line == "What to try next:");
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
            $"{Push} {Change} requested started( confirmed)+ decided applied ✔ ✔ ✔",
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
