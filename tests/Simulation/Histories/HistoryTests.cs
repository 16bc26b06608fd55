using System.Diagnostics;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Histories;

public sealed class HistoryTests(ITestOutputHelper output)
{
    private static bool IsSoak => Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1";

    private static int? ReplaySeed { get; } = ReadIntVariable("GITOPSKAFKA_SEED");

    private static int SeedCount { get; } = ReadIntVariable("GITOPSKAFKA_SEEDS") ?? (IsSoak ? 2_000 : 4);

    /// <summary>
    /// The folder that receives the trace of every failed history, and of the GITOPSKAFKA_SEED history regardless of
    /// its result. Only the trace of the first failure is printed.
    /// </summary>
    private static string? TraceFolder { get; } = Environment.GetEnvironmentVariable("GITOPSKAFKA_TRACES");

    [Fact]
    public void Every_history_converges_on_the_last_commit_and_violates_no_invariant()
    {
        var startTimestamp = Stopwatch.GetTimestamp();
        var reports = new ConcurrentBag<HistoryReport>();
        // Running more histories than CPUs only keeps more memory alive, which doubles the run time.
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(ReplaySeed is { } seed ? [seed] : Enumerable.Range(1, SeedCount), parallel, historySeed =>
            reports.Add(DropUnneededTrace(History.Run(historySeed)))
        );
        output.WriteLine(FormatTotals(reports));
        output.WriteLine($"{Stopwatch.GetElapsedTime(startTimestamp).TotalSeconds:F1} s");
        var failed = reports.Where(report => report.Failure is not null).OrderBy(report => report.Seed).ToList();
        foreach (var report in reports.Where(report => report.Trace.Count > 0).OrderBy(report => report.Seed))
            WriteReport(report);
        Assert.True(
            failed.Count == 0,
            failed.Count == 0
                ? ""
                : $"{failed.Count} histories failed; replay one with GITOPSKAFKA_SEED={failed[0].Seed}\n{failed[0]}"
        );
    }

    [Fact]
    public void Same_seed_produces_the_same_history()
    {
        foreach (var seed in Enumerable.Range(1, IsSoak ? 5 : 1))
            Assert.Equal(History.Run(seed).Trace, History.Run(seed).Trace);
    }

    /// <summary>Tests the invariants themselves. Few histories expose a bug, so the search takes minutes.</summary>
    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(nameof(InjectedBug.LostOutcome), "has no outcome")]
    [InlineData(nameof(InjectedBug.NoSequenceCheck), "older commit")]
    [InlineData(nameof(InjectedBug.AlwaysHealthy), "left the quorum without a majority")]
    [InlineData(nameof(InjectedBug.AlwaysHealthy), "below min.insync.replicas")]
    public void Injected_bug_is_detected(string bug, string failure) =>
        Assert.True(
            Enumerable
                .Range(1, 1_000)
                .AsParallel()
                .Any(seed =>
                    History.Run(seed, Enum.Parse<InjectedBug>(bug)).Failure?.Contains(failure, StringComparison.Ordinal)
                    == true
                )
        );

    private void WriteReport(HistoryReport report)
    {
        output.WriteLine($"seed {report.Seed}: {report.Failure ?? "passed"}");
        if (TraceFolder is not null)
            File.WriteAllText(Path.Combine(TraceFolder, $"{report.Seed}.txt"), report.ToString());
    }

    /// <summary>
    /// Drops the trace of a history that passed, unless it is a replay. Thousands of traces would exhaust the memory.
    /// </summary>
    private static HistoryReport DropUnneededTrace(HistoryReport report) =>
        report.Failure is null && ReplaySeed is null ? report with { Trace = [] } : report;

    /// <summary>
    /// Formats the total of each counter, with the first seed in which it occurs so that you can replay an example.
    /// </summary>
    private static string FormatTotals(IEnumerable<HistoryReport> reports) =>
        string.Join(
            '\n',
            reports
                .SelectMany(
                    report => report.Counts,
                    (report, count) => (What: count.Key, Times: count.Value, report.Seed)
                )
                .GroupBy(count => count.What, StringComparer.Ordinal)
                .OrderBy(counts => counts.Key, StringComparer.Ordinal)
                .Select(counts =>
                    $"{counts.Sum(count => count.Times), 12:N0} {counts.Key}, first in seed "
                    + $"{counts.Min(count => count.Seed)}"
                )
        );

    private static int? ReadIntVariable(string variable) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
