using GitOpsKafka.Benchmarks.Commits;
using Comparison = GitOpsKafka.Benchmarks.Commits.Comparison;

namespace GitOpsKafka.Benchmarks.Fleets;

/// <summary>
/// Compares a platform of 100 clusters and 50,000 topics with one of its clusters alone. The API server, the Git
/// server and the broker of the event topic are real. The pods and the brokers of the clusters are simulated.
/// </summary>
internal sealed class FleetBenchmark : Benchmark
{
    private const int Clusters = 100;
    private const int UnreachableClusters = 10;
    private const int ClustersPerCommit = 11;
    private const int SingleChanges = 15;

    /// <summary>The memory limit that docs/limits.md requires for this size.</summary>
    private const int MemoryLimitMiB = 2048;

    private static readonly TimeSpan SlowResponse = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Rest = TimeSpan.FromMinutes(1);

    /// <summary>The time in which every periodic check has met the current state of the clusters.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(30);

    public override string Name => "fleet";

    public override string Purpose => "100 clusters, each with half of --count topics, against one of them alone";

    public override string? GetSkipReason(BenchmarkOptions options) => CommitPlatform.SkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var fleet = new Fleet(Clusters, topicsPerCluster: (options.Count + 1) / 2);
        var setup = fleet.Setup with { Webhooks = 1, MaxFiles = 100_000, MemoryLimitMiB = MemoryLimitMiB };
        await using var platform = await CommitPlatform.StartAsync(cancellationToken, setup);
        await platform.CommitAsync(fleet.TopicFiles([0]), cancellationToken);
        await MeasureChangesAsync("warm-up");
        var alone = await MeasureChangesAsync("one cluster");

        foreach (var numbers in Enumerable.Range(1, Clusters - 1).Chunk(ClustersPerCommit))
        {
            await platform.CommitAsync(Fleet.ClusterFiles(numbers), cancellationToken);
            await platform.CommitAsync(fleet.TopicFiles(numbers), cancellationToken);
        }
        await Task.Delay(SettlingTime, cancellationToken);
        await MeasureRestAsync(platform, report, cancellationToken);
        report.AddRatio("fleet to one cluster", await MeasureChangesAsync("fleet"), alone);

        SetOutage(fleet, isActive: true);
        await Task.Delay(SettlingTime, cancellationToken);
        report.AddRatio("outage to one cluster", await MeasureChangesAsync("outage"), alone);
        SetOutage(fleet, isActive: false);
        AddPeakMemory("before the restart");

        var restart = await platform.RestartAsync(fleet.NextChange(), cancellationToken);
        report.Add("restart until the next commit is applied", restart.TotalSeconds, "s");
        AddPeakMemory("after the restart");

        async Task<Row> MeasureChangesAsync(string stage)
        {
            var results = new List<CommitResult>();
            while (results.Count < SingleChanges)
                results.Add(await platform.CommitAsync(fleet.NextChange(), cancellationToken));
            var times = results.ConvertAll(result => result.SincePush.TotalMilliseconds);
            var sinceHook = Comparison.Median(results.Select(result => result.SinceHook.TotalMilliseconds));
            var note = $"median of {SingleChanges}; slowest {times.Max():0}; {sinceHook:0} since the hook";
            return report.Add($"{stage}: one topic, push to applied", Comparison.Median(times), "ms", note);
        }

        void AddPeakMemory(string stage)
        {
            foreach (var process in platform.Processes)
                report.Add($"{process.Name}: peak memory {stage}", process.PeakMemoryMiB, "MiB", "resident");
        }
    }

    private static void SetOutage(Fleet fleet, bool isActive)
    {
        foreach (var cluster in fleet.Clusters.TakeLast(UnreachableClusters))
            cluster.IsUnreachable = isActive;
        fleet.Clusters[1].ResponseDelay = isActive ? SlowResponse : TimeSpan.Zero;
    }

    private static async Task MeasureRestAsync(
        CommitPlatform platform,
        Report report,
        CancellationToken cancellationToken
    )
    {
        var before = await platform.Worker.ReadRequestsAsync(cancellationToken);
        var cpuTimes = platform.Processes.Select(process => (process, process.CpuTime)).ToList();
        await Task.Delay(Rest, cancellationToken);
        foreach (var (process, cpuTime) in cpuTimes)
            report.Add($"{process.Name} at rest: CPU", 100 * (process.CpuTime - cpuTime) / Rest, "% of a core");
        foreach (var (request, total) in await platform.Worker.ReadRequestsAsync(cancellationToken))
        {
            if (total - before.GetValueOrDefault(request) is > 0 and var count)
                report.Add($"worker at rest: {request}", count / Rest.TotalMinutes, "per minute");
        }
    }
}
