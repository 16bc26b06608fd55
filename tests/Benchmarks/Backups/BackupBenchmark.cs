using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Integration.Backups;

namespace GitOpsKafka.Benchmarks.Backups;

/// <summary>
/// Measures backups and restores with a real broker and a real S3 server. The default count gives 3 million records.
/// </summary>
internal sealed class BackupBenchmark : Benchmark
{
    private const int FewPartitions = 8;
    private const int ManyPartitions = 2000;

    public override string Name => "backup";

    public override string Purpose => "backup and restore, against a consumer and a producer, and their memory";

    public override string? GetSkipReason(BenchmarkOptions options) =>
        TestDependencies.Current.KafkaSkipReason ?? TestDependencies.Current.SeaweedSkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        // The jobs inherit the heap limit that .NET derives from the 512 MiB limit of their containers.
        Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", "0x18000000");
        await using var store = await SeaweedServer.StartAsync(TestDependencies.Current, cancellationToken);
        var settings = new Dictionary<string, string> { ["log.segment.delete.delay.ms"] = "0" };
        await using var broker = await KafkaBroker.FormatNewAsync(cancellationToken, settings: settings);

        // The test brokers have a small heap and no optimizing compiler, which would lower the floors.
        broker.JavaOptions = ["-Xmx1g", "-XX:TieredStopAtLevel=4"];
        await broker.StartAsync(cancellationToken);
        if (options.Includes("throughput"))
            await MeasureThroughputAsync(broker.BootstrapServers, store, options, report, cancellationToken);
        if (options.Includes("memory"))
            await MeasureMemoryAsync(broker.BootstrapServers, store, options, report, cancellationToken);
    }

    private static async Task MeasureThroughputAsync(
        string bootstrap,
        SeaweedServer store,
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        using var clients = new PlainClients(bootstrap);
        var records = options.Count * 3000;
        await clients.CreateTopicAsync("orders", FewPartitions);
        clients.Produce("orders", FewPartitions, records - FewPartitions);
        clients.Discard("orders", FewPartitions, records);

        var backups = new List<(JobResult Job, TimeSpan Floor)>();
        var restores = new List<(JobResult Job, TimeSpan Floor)>();
        for (var run = 0; run < options.Runs; run++)
        {
            var jobs = new MeasuredJobs(bootstrap, SeaweedLocations.Of(store, $"throughput-{run}"));
            var consumer = clients.Discard("orders", FewPartitions, records);
            backups.Add((await jobs.BackUpAsync("orders", cancellationToken), consumer));

            await clients.CreateTopicAsync($"floor-{run}", FewPartitions);
            var producer = clients.Produce($"floor-{run}", FewPartitions, records);
            await clients.DeleteTopicAsync($"floor-{run}");
            restores.Add((await jobs.RestoreAsync("orders", $"copy-{run}", records, cancellationToken), producer));
            await clients.DeleteTopicAsync($"copy-{run}");
        }

        AddThroughput(report, "backup", records, backups);
        AddThroughput(report, "restore", records, restores);
        var beforeVerification = Comparison.Median(restores.Select(run => run.Floor / run.Job.Copying));
        report.Add("restore: ratio without the verification", beforeVerification, "times");
    }

    private static void AddThroughput(
        Report report,
        string what,
        int records,
        List<(JobResult Job, TimeSpan Floor)> runs
    )
    {
        var mebibytes = (double)records * PlainClients.RecordBytes / (1024 * 1024);
        report.Add(what, Comparison.Median(runs.Select(run => mebibytes / run.Job.Elapsed.TotalSeconds)), "MiB/s");
        report.Add(
            $"{what}: floor",
            Comparison.Median(runs.Select(run => mebibytes / run.Floor.TotalSeconds)),
            "MiB/s"
        );
        report.Add(
            $"{what}: ratio to the floor",
            Comparison.Median(runs.Select(run => run.Floor / run.Job.Elapsed)),
            "times",
            $"median of {runs.Count}"
        );
        var cpuSeconds = Comparison.Median(runs.Select(run => run.Job.CpuTime.TotalSeconds));
        report.Add($"{what}: CPU", cpuSeconds / (mebibytes / 1024), "s/GiB");
    }

    private static async Task MeasureMemoryAsync(
        string bootstrap,
        SeaweedServer store,
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        using var clients = new PlainClients(bootstrap);
        await clients.CreateTopicAsync("events", ManyPartitions);
        var written = ManyPartitions;
        foreach (var records in new[] { options.Count * 200, options.Count * 2000 })
        {
            clients.Produce("events", ManyPartitions, records - written);
            written = Math.Max(written, records);
            var jobs = new MeasuredJobs(bootstrap, SeaweedLocations.Of(store, $"memory-{records}"));
            var backup = await jobs.BackUpAsync("events", cancellationToken);
            var restore = await jobs.RestoreAsync("events", $"copy-{records}", written, cancellationToken);
            await clients.DeleteTopicAsync($"copy-{records}");

            var size = $"{ManyPartitions} partitions, {written} records";
            report.Add($"backup memory, {size}", backup.PeakMemoryMiB, "MiB", $"in {backup.Elapsed.TotalSeconds:0} s");
            report.Add(
                $"restore memory, {size}",
                restore.PeakMemoryMiB,
                "MiB",
                $"in {restore.Elapsed.TotalSeconds:0} s"
            );
        }
    }
}
