using System.Diagnostics;
using GitOpsKafka.Tests.Support.Git;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class IncrementalReadTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Only_the_changed_file_among_a_thousand_is_parsed_again()
    {
        using var origin = new OriginRepository();
        origin.Commit(
            "main",
            [
                .. Enumerable
                    .Range(0, 1000)
                    .Select(number => ($"team-{number % 20}/topic-{number}.yaml", (string?)$"partitions: {number}")),
            ]
        );
        using var fixture = new GitSourceFixture(origin.Path);
        await fixture.ReadAsync();
        foreach (var change in Enumerable.Range(1, 5))
        {
            origin.Commit("main", ("team-7/topic-7.yaml", $"partitions: {1000 + change}"));
            var started = Stopwatch.GetTimestamp();
            await fixture.ReadAsync();
            output.WriteLine($"fetch and read: {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0.0} ms");
        }

        foreach (var line in fixture.Log.Lines)
            output.WriteLine(line);
        Assert.Equal(1005, fixture.ParsedPaths.Count);
    }
}
