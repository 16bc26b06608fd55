using System.Diagnostics;
using GitOpsKafka.Tests.Support.Pushes;

namespace GitOpsKafka.Tests.Simulation.Pushes;

/// <summary>Runs seeded push histories through real Git repositories and the product's Git code.</summary>
public sealed class PushCampaignTests(ITestOutputHelper output)
{
    private static bool IsSoak => Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1";

    private static int? ReplaySeed { get; } = ReadIntVariable("GITOPSKAFKA_SEED");

    private static int SeedCount { get; } = ReadIntVariable("GITOPSKAFKA_SEEDS") ?? (IsSoak ? 500 : 1);

    [Fact]
    public void Only_what_a_valid_head_lacked_is_deleted()
    {
        var started = Stopwatch.GetTimestamp();
        var counts = new ConcurrentDictionary<string, long>();
        var failures = new ConcurrentDictionary<int, (string Failure, string History)>();
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(ReplaySeed is { } replayed ? [replayed] : Enumerable.Range(1, SeedCount), parallel, seed =>
        {
            using var platform = new SimulatedPushPlatform(seed);
            platform.Run();
            var history = platform.History;
            foreach (var (what, times) in history.Counts.Concat(platform.Environment.Recorder.Counts))
                counts.AddOrUpdate(what, times, (_, total) => total + times);
            if (history.Failures.Count > 0)
                failures[seed] = (history.Failures[0], history.ToString());
            if (ReplaySeed is not null)
                output.WriteLine($"{history}\n\n{platform.Environment.Trace}\n");
        });

        foreach (var (what, times) in counts.OrderBy(count => count.Key, StringComparer.Ordinal))
            output.WriteLine($"{times, 8:N0} {what}");
        output.WriteLine($"{Stopwatch.GetElapsedTime(started).TotalSeconds:F1} s");
        if (failures.IsEmpty)
            return;
        var seeds = failures.Keys.Order().ToList();
        Assert.Fail(
            $"{seeds.Count} histories failed. GITOPSKAFKA_SEED={seeds[0]} replays the first one with all logs.\n"
                + string.Concat(seeds.Select(seed => $"seed {seed}: {failures[seed].Failure}\n"))
                + $"\nThe history of seed {seeds[0]}:\n{failures[seeds[0]].History}"
        );
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Same_seed_produces_the_same_history()
    {
        foreach (var seed in Enumerable.Range(1, 4))
            Assert.Equal(Run(seed).ToString(), Run(seed).ToString());
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData("KafkaTopic")]
    [InlineData("KafkaUser")]
    [InlineData("Schema")]
    [InlineData("KafkaConnector")]
    public void Fallback_to_the_middle_of_a_push_is_detected(string kind) =>
        Assert.Contains(
            Enumerable.Range(1, 200).SelectMany(seed => Run(seed, fallsBackIntoPushes: true).Failures),
            failure =>
                failure.StartsWith(kind, StringComparison.Ordinal)
                && failure.EndsWith("no valid head lacked it", StringComparison.Ordinal)
        );

    private static PushHistory Run(int seed, bool fallsBackIntoPushes = false)
    {
        using var platform = new SimulatedPushPlatform(seed, fallsBackIntoPushes);
        platform.Run();
        return platform.History;
    }

    private static int? ReadIntVariable(string variable) =>
        int.TryParse(Environment.GetEnvironmentVariable(variable), CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
