using System.Text;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures admission requests over TLS for a KafkaCluster of 20 KiB in a busy namespace, with all rules. The baseline
/// is an endpoint that reads the same body and returns a constant. Under load, the server has one CPU and the clients
/// have the others.
/// </summary>
/// <remarks>
/// The main scenario is the usual write, in which a worker applies a commit that changes the spec. Other writes are
/// measured separately: a new object is parsed in full because the watch has not seen it, and a manual spec change also
/// waits for a plan.
/// </remarks>
internal sealed class AdmissionBenchmark : Benchmark
{
    private const int ConnectionCount = 16;
    private const int LargestRequestSamples = 20;
    private const int RoundsPerRun = 10;

    private const string ConfigKey = "log.retention.hours";
    private const long RetentionHours = 168;

    private const string AllowedMarker = "\"allowed\":true";

    /// <summary>The start of the restart preview, which only an allowed response contains.</summary>
    private const string RestartPreviewMarker = "this change will restart";

    public override string Name => "admission";

    public override string Purpose =>
        "admission requests for a large KafkaCluster over TLS, compared with an empty endpoint";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        using var folder = new TempFolder("bench-admission");
        using var ca = new CertificateAuthority("admission");
        await using var platform = await PopulatedNamespace.StartAsync(cancellationToken);
        await using var baseline = await AdmissionServer.StartBaselineAsync(folder, ca, cancellationToken);
        await using var webhook = await AdmissionServer.StartWebhookAsync(
            folder,
            ca,
            platform.Address,
            cancellationToken
        );
        await ReportLoadAsync(options, report, platform, webhook, baseline, cancellationToken);
        await ReportLargestRequestAsync(report, webhook, LargeCluster.PadToMaxSize(platform.Cluster));
    }

    private static async Task ReportLoadAsync(
        BenchmarkOptions options,
        Report report,
        PopulatedNamespace platform,
        AdmissionServer webhook,
        AdmissionServer baseline,
        CancellationToken cancellationToken
    )
    {
        var review = ReviewBodies.ForCommit(platform.ClusterFromGit, ConfigKey, RetentionHours);
        report.Add(
            "review",
            review.Length / 1024.0,
            "KiB",
            "old and new object of 20 KiB each; a commit changes one setting"
        );
        await using var cpus = await CpuPartition.CreateAsync(
            [baseline.ProcessId, webhook.ProcessId],
            cancellationToken
        );
        report.Add(
            "CPUs per server",
            cpus.ServerCpuCount,
            "",
            $"of {Environment.ProcessorCount}; CPU sleep states are "
                + $"{(cpus.AreSleepStatesDisabled ? "disabled" : "enabled")}"
        );
        using var baselineConnections = ConnectionSet.Open(baseline, review, ConnectionCount);
        using var webhookConnections = ConnectionSet.Open(webhook, review, ConnectionCount);
        CheckResponse(webhookConnections.All[0], AllowedMarker);
        await WarmUpAsync(baselineConnections, cancellationToken);
        await WarmUpAsync(webhookConnections, cancellationToken);
        var (baselineRounds, webhookRounds) = await InterleavedMeasurement.MeasureAsync(
            options.Runs * RoundsPerRun,
            baselineConnections,
            webhookConnections,
            connections => LoadRound.RunAsync(connections, cancellationToken)
        );
        var baselineRow = ReportServer(report, baseline, baselineRounds);
        report.AddRatio(
            "throughput ratio, webhook to baseline",
            ReportServer(report, webhook, webhookRounds),
            baselineRow
        );
        WriteScenario[] otherWrites =
        [
            new(
                "label",
                "applied with kubectl; the spec is unchanged",
                ReviewBodies.ForLabelChange(platform.Cluster),
                AllowedMarker
            ),
            new("creation", "the whole object is parsed", ReviewBodies.ForCreate(platform.Cluster), AllowedMarker),
            new(
                "setting",
                "applied with kubectl; the response lists the pods that will restart",
                ReviewBodies.ForSettingChange(platform.Cluster, ConfigKey, RetentionHours),
                RestartPreviewMarker
            ),
            // The topic rules check all other topics of the same cluster.
            new(
                "topic",
                $"one of {PopulatedNamespace.TopicCount}",
                ReviewBodies.ForSettingChange(platform.Topic, "retention.ms", 1_209_600_000),
                AllowedMarker
            ),
        ];
        foreach (var write in otherWrites)
            await ReportWriteAsync(report, webhook, baseline, write, cancellationToken);
    }

    /// <summary>Measures the throughput of one additional kind of write at saturation.</summary>
    private static async Task ReportWriteAsync(
        Report report,
        AdmissionServer webhook,
        AdmissionServer baseline,
        WriteScenario write,
        CancellationToken cancellationToken
    )
    {
        using var webhookConnections = ConnectionSet.Open(webhook, write.Body, ConnectionCount);
        using var baselineConnections = ConnectionSet.Open(baseline, write.Body, ConnectionCount);
        CheckResponse(webhookConnections.All[0], write.Expected);
        await WarmUpAsync(webhookConnections, cancellationToken);
        var (baselineRounds, webhookRounds) = await InterleavedMeasurement.MeasureAsync(
            RoundsPerRun,
            baselineConnections,
            webhookConnections,
            connections => Throughput.MeasureAsync(connections, LoadRound.SaturatedDuration, cancellationToken)
        );
        var (webhookMedian, baselineMedian) = (Throughput.Median(webhookRounds), Throughput.Median(baselineRounds));
        var row = report.Add($"{write.Name}: requests at saturation", webhookMedian.PerSecond, "1/s", write.Note);
        report.Add($"{write.Name}: CPU time per request", webhookMedian.CpuMs, "ms", "server only");
        report.AddRatio(
            $"{write.Name}: throughput ratio, webhook to baseline",
            row,
            report.Add($"{write.Name}: baseline", baselineMedian.PerSecond, "1/s", "same request body")
        );
    }

    /// <summary>
    /// Sends load until the JIT compiler has optimized the hot paths. Saturation alone is not enough, because it leaves
    /// the compiler no time on the server's only CPU.
    /// </summary>
    private static async Task WarmUpAsync(ConnectionSet connections, CancellationToken cancellationToken)
    {
        for (var round = 0; round < RoundsPerRun; round++)
            await LoadRound.RunAsync(connections, cancellationToken);
    }

    /// <summary>
    /// Measures the largest possible request. An API server rarely sends one, so the requests are sequential and the
    /// server may use all CPUs.
    /// </summary>
    private static async Task ReportLargestRequestAsync(Report report, AdmissionServer webhook, KubeObject cluster)
    {
        var review = ReviewBodies.ForSettingChange(cluster, ConfigKey, RetentionHours);
        using var connection = webhook.Connect(review);
        CheckResponse(connection, AllowedMarker);
        var samples = await Samples.MeasureAsync(LargestRequestSamples, () =>
        {
            connection.Send();
        });
        report.Add(
            "largest request: median latency",
            samples.MedianMs,
            "ms",
            $"{review.Length / (double)(1 << 20):0.0} MiB, the maximum that an API server sends"
        );
        report.Add("largest request: maximum latency", samples.P99Ms, "ms", $"of {LargestRequestSamples} requests");
    }

    /// <summary>
    /// Throws if the response lacks the expected text, because the benchmark would then measure a different code path.
    /// </summary>
    private static void CheckResponse(ReviewConnection connection, string expected)
    {
        var response = Encoding.UTF8.GetString(connection.Send().Span);
        if (!response.Contains(expected, StringComparison.Ordinal))
            throw new InvalidOperationException(response);
    }

    /// <summary>Adds the throughput, latency and memory of one server to the report.</summary>
    /// <returns>The throughput row.</returns>
    private static Row ReportServer(Report report, AdmissionServer server, List<LoadRound> rounds)
    {
        var median = Throughput.Median(rounds.ConvertAll(round => round.Saturated));
        var row = report.Add(
            $"{server.Name}: requests at saturation",
            median.PerSecond,
            "1/s",
            $"{ConnectionCount} connections, median of {rounds.Count} rounds"
        );
        report.Add($"{server.Name}: CPU time per request", median.CpuMs, "ms", "server only");
        var latencies = Samples.FromTimes(rounds.SelectMany(round => round.Latencies.Times));
        report.Add(
            $"{server.Name}: median latency at half load",
            latencies.MedianMs,
            "ms",
            $"{latencies.Times.Length} requests"
        );
        report.Add(
            $"{server.Name}: p99 latency at half load",
            latencies.P99Ms,
            "ms",
            "over all rounds; the API server's first histogram bucket ends at 5 ms"
        );
        report.Add(
            $"{server.Name}: steal time at half load",
            rounds.Sum(round => round.Steal.TotalMilliseconds),
            "ms",
            $"in {rounds.Count} rounds of 1 s; the latencies include it"
        );
        report.Add($"{server.Name}: resident memory", server.ResidentMiB, "MiB", "after the load");
        return row;
    }

    /// <summary>One kind of write to measure.</summary>
    /// <param name="Expected">
    /// Text that every response must contain. It also shows that the webhook's watches are still working.
    /// </param>
    private sealed record WriteScenario(string Name, string Note, byte[] Body, string Expected);
}
