using System.Collections.Concurrent;
using System.Globalization;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.Simulation.Previews;

public sealed class PreviewTests(ITestOutputHelper output)
{
    private static int SeedCount { get; } = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 200 : 30;

    private static int? ReplaySeed { get; } =
        int.TryParse(Environment.GetEnvironmentVariable("GITOPSKAFKA_SEED"), CultureInfo.InvariantCulture, out var seed)
            ? seed
            : null;

    [Fact]
    public void Plan_predicts_the_observed_effects()
    {
        var comparisons = new ConcurrentBag<PreviewComparison>();
        Parallel.ForEach(ReplaySeed is { } seed ? [seed] : Enumerable.Range(1, SeedCount), changeSeed =>
            comparisons.Add(PreviewedChange.Run(changeSeed))
        );
        foreach (
            var (description, count) in comparisons
                .CountBy(comparison => comparison.Change)
                .OrderBy(change => change.Key, StringComparer.Ordinal)
        )
            output.WriteLine($"{count, 4} {description}");
        var mismatches = comparisons
            .Where(comparison => !comparison.IsEqual)
            .OrderBy(comparison => comparison.Seed)
            .ToList();
        var matchPercentage = 100.0 * (comparisons.Count - mismatches.Count) / comparisons.Count;
        var summary = string.Create(
            CultureInfo.InvariantCulture,
            $"{matchPercentage:0.0} % of {comparisons.Count} previews matched exactly "
                + $"({comparisons.Sum(comparison => comparison.Observed.Count)} observed effects); "
                + $"{mismatches.Count} differ, replay one with GITOPSKAFKA_SEED\n{string.Join('\n', mismatches)}"
        );
        output.WriteLine(summary);
        Assert.True(mismatches.Count * 100 <= comparisons.Count, summary);
    }
}
