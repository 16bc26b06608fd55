using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Tests.Support.Backups;
using Comparison = GitOpsKafka.Benchmarks.Commits.Comparison;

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
        foreach (var codec in new[] { CompressionType.None, CompressionType.Lz4, CompressionType.Zstd })
        {
            if (options.Includes("throughput") || options.Includes(NameOf(codec)))
                await MeasureThroughputAsync(broker, codec, store, options, report, cancellationToken);
        }

        if (options.Includes("memory"))
            await MeasureMemoryAsync(broker.BootstrapServers, store, options, report, cancellationToken);
    }

    private static string NameOf(CompressionType codec) =>
        codec == CompressionType.None ? "uncompressed" : codec.ToString().ToLowerInvariant();

    private static long LogSizeOf(KafkaBroker broker, string topic) =>
        Enumerable
            .Range(0, FewPartitions)
            .SelectMany(partition =>
                Directory.GetFiles(Path.Combine(broker.DataFolder, $"{topic}-{partition}"), "*.log")
            )
            .Sum(file => new FileInfo(file).Length);

    private static async Task MeasureThroughputAsync(
        KafkaBroker broker,
        CompressionType codec,
        SeaweedServer store,
        BenchmarkOptions options,
        Report report,
        CancellationToken cancellationToken
    )
    {
        using var clients = new PlainClients(broker.BootstrapServers, codec);
        var topic = NameOf(codec);
        var records = options.Count * 3000;
        await clients.CreateTopicAsync(topic, FewPartitions);
        clients.Produce(topic, FewPartitions, records - FewPartitions);
        clients.Discard(topic, FewPartitions, records);

        var backups = new List<(JobResult Job, TimeSpan Floor)>();
        var volumeBackups = new List<(JobResult Job, TimeSpan Floor)>();
        var uploadRatios = new List<double>();
        using var uploader = new PlainUploader(store);
        var restores = new List<(JobResult Job, TimeSpan Floor)>();
        var restoredSize = 0L;
        for (var run = 0; run < options.Runs; run++)
        {
            var jobs = new MeasuredJobs(broker.BootstrapServers, SeaweedLocations.Of(store, $"{topic}-{run}"));
            var consumer = clients.Discard(topic, FewPartitions, records);
            backups.Add((await jobs.BackUpAsync(topic, cancellationToken), consumer));

            // The S3 server competes with the backup for the CPUs of this machine, and a volume does not.
            using (var volume = new TempFolder("backup-volume"))
            {
                var folder = Directory.CreateDirectory(Path.Combine(volume.Path, "backup")).FullName;
                var toVolume = new MeasuredJobs(broker.BootstrapServers, new StorageLocation { Path = folder });
                volumeBackups.Add((await toVolume.BackUpAsync(topic, cancellationToken), consumer));

                var started = Stopwatch.GetTimestamp();
                await Task.WhenAll(
                    Task.Run(() => clients.Discard(topic, FewPartitions, records), cancellationToken),
                    uploader.UploadAsync(folder, $"floor-{topic}-{run}", cancellationToken)
                );
                uploadRatios.Add(Stopwatch.GetElapsedTime(started) / backups[^1].Job.Elapsed);
            }

            var floor = $"{topic}.floor{run}";
            await clients.CreateTopicAsync(floor, FewPartitions);
            var producer = clients.Produce(floor, FewPartitions, records);
            await clients.DeleteTopicAsync(floor);

            var copy = $"{topic}.copy{run}";
            restores.Add((await jobs.RestoreAsync(topic, copy, records, cancellationToken), producer));
            restoredSize = Math.Max(restoredSize, LogSizeOf(broker, copy));
            await clients.DeleteTopicAsync(copy);
        }

        AddThroughput(report, $"backup, {topic}", records, backups);
        report.Add(
            $"backup, {topic}: ratio to the uploading floor",
            Comparison.Median(uploadRatios),
            "times",
            "to a consumer that also uploads the stored bytes"
        );
        AddThroughput(report, $"backup to a volume, {topic}", records, volumeBackups);
        AddThroughput(report, $"restore, {topic}", records, restores);
        var beforeVerification = Comparison.Median(restores.Select(run => run.Floor / run.Job.Copying));
        report.Add($"restore, {topic}: ratio without the verification", beforeVerification, "times");
        report.Add(
            $"restore, {topic}: size against the source",
            (double)restoredSize / LogSizeOf(broker, topic),
            "times"
        );
        await clients.DeleteTopicAsync(topic);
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
            var backup = await jobs.BackUpAndSampleAsync("events", cancellationToken);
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
