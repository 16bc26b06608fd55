using GitOpsKafka.Benchmarks.Commits;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>Measures the memory of a whole installation that has applied one cluster with 100 topics.</summary>
internal sealed class FootprintBenchmark : Benchmark
{
    private const int Topics = 100;
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(90);

    public override string Name => "footprint";

    public override string Purpose => "the memory of the default and the small installation at rest";

    public override string? GetSkipReason(BenchmarkOptions options) => CommitPlatform.SkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        foreach (var (profile, replicas) in new[] { ("default", 2), ("small", 1) })
        {
            if (!options.Includes(profile))
                continue;
            await using var fleet = new Fleet(clusters: 1, Topics);
            var setup = fleet.Setup with { Replicas = replicas, Webhooks = replicas };
            await using var platform = await CommitPlatform.StartAsync(cancellationToken, setup);
            await platform.CommitAsync(fleet.TopicFiles([0]), cancellationToken);
            await Task.Delay(Rest, cancellationToken);
            var total = 0.0;
            foreach (var process in platform.Processes)
            {
                var note = $"peak resident {process.PeakMemoryMiB:0}";
                total += report.Add($"{profile}: {process.Name}", process.ProportionalMemoryMiB, "MiB", note).Value;
            }
            report.Add($"{profile}: all processes", total, "MiB", "proportional set size");
        }
    }
}
