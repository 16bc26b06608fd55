namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>
/// Measures the time from <c>git commit</c> to the last outcome on the event topic, with a real API server, a real
/// broker and the published reconciler and worker. Each stage starts its own servers.
/// </summary>
internal sealed class CommitBenchmark : Benchmark
{
    private const int WarmUpCount = 200;
    private const int ScaleFactor = 10;
    private const int SingleChanges = 21;

    public override string Name => "commit";

    public override string Purpose =>
        "topics and users from git commit to applied, against kubectl and batched admin calls";

    public override string? GetSkipReason(BenchmarkOptions options) => CommitPlatform.SkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        if (options.Includes("topics"))
            await MeasureTopicsAsync(options, report, cancellationToken);
        if (options.Includes("users"))
            await MeasureUsersAsync(options, report, cancellationToken);
        if (options.Includes("scale"))
            await MeasureScaleAsync(options, report, cancellationToken);
    }

    private static async Task MeasureTopicsAsync(
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        await using var platform = await CommitPlatform.StartAsync(cancellationToken);
        using var floor = new Floor(platform.Kubectl, platform.BootstrapServers);
        using var applier = new ConcurrentApplier(platform.Kubectl.KubeconfigPath);
        using var concurrent = new Floor(platform.Kubectl, platform.BootstrapServers, applier);
        var (created, altered) = (new Comparison(options.Count), new Comparison(options.Count));
        for (var run = 0; run <= options.Runs; run++)
        {
            var names = Names($"orders-{run}", run == 0 ? WarmUpCount : options.Count);
            var createFloor = await floor.CreateTopicsAsync(names, cancellationToken);
            var createStatus = await floor.WriteStatusesAsync("KafkaTopic", names, generation: 1, cancellationToken);
            var others = names.ConvertAll(name => $"concurrent-{name}");
            var createConcurrently =
                await concurrent.CreateTopicsAsync(others, cancellationToken)
                + await concurrent.WriteStatusesAsync("KafkaTopic", others, generation: 1, cancellationToken);
            var create = await platform.CommitAsync(TopicFiles(names, CommitManifests.OneWeekMs), cancellationToken);
            var alterFloor = await floor.AlterTopicsAsync(names, cancellationToken);
            var alterStatus = await floor.WriteStatusesAsync("KafkaTopic", names, generation: 2, cancellationToken);
            var alterConcurrently =
                await concurrent.AlterTopicsAsync(others, cancellationToken)
                + await concurrent.WriteStatusesAsync("KafkaTopic", others, generation: 2, cancellationToken);
            var alter = await platform.CommitAsync(TopicFiles(names, CommitManifests.OneDayMs), cancellationToken);
            if (run == 0)
                continue;
            created.Add(create, createFloor, createStatus, createConcurrently);
            altered.Add(alter, alterFloor, alterStatus, alterConcurrently);
        }

        created.AddTo(report, "topics created");
        altered.AddTo(report, "topics altered");
    }

    private static async Task MeasureUsersAsync(
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        await using var platform = await CommitPlatform.StartAsync(cancellationToken);
        using var floor = new Floor(platform.Kubectl, platform.BootstrapServers);
        var created = new Comparison(options.Count);
        for (var run = 0; run <= options.Runs; run++)
        {
            var names = Names($"service-{run}", run == 0 ? WarmUpCount : options.Count);
            var createFloor = await floor.CreateUsersAsync(names, cancellationToken);
            var createStatus = await floor.WriteStatusesAsync("KafkaUser", names, generation: 1, cancellationToken);
            var files = names.ToDictionary(
                name => $"users/{name}.yaml",
                name => (string?)CommitManifests.User(name, Workload.Namespace)
            );
            var create = await platform.CommitAsync(files, cancellationToken);
            if (run > 0)
                created.Add(create, createFloor, createStatus);
        }

        created.AddTo(report, "users created");
    }

    private static async Task MeasureScaleAsync(
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        await using var platform = await CommitPlatform.StartAsync(cancellationToken);
        // With a shorter warm-up, JIT compilation would slow down the small commit and improve the ratio.
        await platform.CommitAsync(
            TopicFiles(Names("warm-up", options.Count), CommitManifests.OneWeekMs),
            cancellationToken
        );
        var small = await platform.CommitAsync(
            TopicFiles(Names("small", options.Count), CommitManifests.OneWeekMs),
            cancellationToken
        );
        var names = Names("large", options.Count * ScaleFactor);
        var large = await platform.CommitAsync(TopicFiles(names, CommitManifests.OneWeekMs), cancellationToken);
        var smallRow = report.Add(
            $"commit of {options.Count} topics",
            small.Elapsed.TotalMilliseconds / options.Count,
            "ms/topic"
        );
        var largeRow = report.Add(
            $"commit of {names.Count} topics",
            large.Elapsed.TotalMilliseconds / names.Count,
            "ms/topic"
        );
        report.AddRatio("time per topic, large to small", largeRow, smallRow);

        var latencies = new List<double>();
        foreach (var name in names.Take(SingleChanges))
        {
            var single = await platform.CommitAsync(TopicFiles([name], CommitManifests.OneDayMs), cancellationToken);
            latencies.Add(single.SinceHook.TotalMilliseconds);
        }

        report.Add(
            "one changed topic, hook to applied",
            Comparison.Median(latencies),
            "ms",
            $"median of {SingleChanges}; slowest {latencies.Max():0}"
        );
        report.Add("reconciler: peak memory", platform.Reconciler.Figures.PeakMemoryMiB, "MiB", "resident");
        report.Add("worker: peak memory", platform.Worker.Figures.PeakMemoryMiB, "MiB", "resident");
    }

    private static List<string> Names(string prefix, int count) =>
        [.. Enumerable.Range(0, count).Select(number => $"{prefix}-{number:00000}")];

    private static Dictionary<string, string?> TopicFiles(IEnumerable<string> names, long retentionMs) =>
        names.ToDictionary(
            name => $"topics/{name}.yaml",
            name => (string?)CommitManifests.Topic(name, Workload.Namespace, retentionMs)
        );
}
