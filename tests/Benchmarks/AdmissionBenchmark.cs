using System.Text;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Updates of a KafkaCluster of 20 KiB through all rules, beside the objects of a busy namespace, over TLS; next to an endpoint that reads the same body and answers
/// a constant. Under load the server has one processor, the clients the rest. First the usual write: a worker applies a commit that changes the spec. Others are measured
/// apart: a creation is read whole, for nothing of it is known from the watch, and who changes the spec by hand waits for a plan as well.
/// </summary>
internal sealed class AdmissionBenchmark : Benchmark
{
    private const int Connections = 16;
    private const int Largest = 20;
    private const int TurnsOfRun = 10;

    private const string Setting = "log.retention.hours";
    private const long Hours = 168;

    private const string IsAllowed = "\"allowed\":true";

    /// <summary>Only told of what is allowed.</summary>
    private const string IsForetold = "this change will restart";

    public override string Name => "admission";

    public override string Purpose => "reviews of a large KafkaCluster over TLS, against an endpoint that does nothing";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        using var folder = new TempFolder("bench-admission");
        using var authority = new CertificateAuthority("admission");
        await using var platform = await StoredPlatform.StartAsync(cancellationToken);
        await using var bare = await AdmissionServer.StartBareAsync(folder, authority, cancellationToken);
        await using var webhook = await AdmissionServer.StartWebhookAsync(folder, authority, platform.Address, cancellationToken);
        await ReportLoadAsync(options, report, platform, webhook, bare, cancellationToken);
        await ReportLargestAsync(report, webhook, LargeCluster.Fill(platform.Cluster));
    }

    private static async Task ReportLoadAsync(BenchmarkOptions options, Report report, StoredPlatform platform, AdmissionServer webhook, AdmissionServer bare, CancellationToken cancellationToken)
    {
        var review = Review.OfCommit(platform.ClusterFromGit, Setting, Hours);
        report.Add("review", review.Length / 1024.0, "KiB", "old and new object of 20 KiB; a commit changes a setting");
        await using var processors = await Processors.DivideAsync([bare.ProcessId, webhook.ProcessId], cancellationToken);
        report.Add("processors of a server", processors.OfServer, "", $"of {Environment.ProcessorCount}, which {(processors.StayAwake ? "stay awake" : "may sleep")}");
        using var toBare = ConnectionSet.Open(bare, review, Connections);
        using var toWebhook = ConnectionSet.Open(webhook, review, Connections);
        Check(toWebhook.All[0], IsAllowed);
        await WarmUpAsync(toBare, cancellationToken);
        await WarmUpAsync(toWebhook, cancellationToken);
        var (bareTurns, webhookTurns) = await Alternation.MeasureAsync(options.Runs * TurnsOfRun, toBare, toWebhook, each => Turn.TakeAsync(each, cancellationToken));
        var least = ReportServer(report, bare, bareTurns);
        report.AddRatio("throughput, webhook to bare", ReportServer(report, webhook, webhookTurns), least);
        Write[] others =
        [
            new("label", "by hand; the spec stays", Review.OfLabel(platform.Cluster), IsAllowed),
            new("creation", "all of the object is read", Review.OfCreation(platform.Cluster), IsAllowed),
            new("setting", "by hand; nodes restart for it, and the answer names them", Review.OfSetting(platform.Cluster, Setting, Hours), IsForetold),
            // Rules for topics look at all others of the cluster.
            new("topic", $"one of {StoredPlatform.Topics}", Review.OfSetting(platform.Topic, "retention.ms", 1_209_600_000), IsAllowed),
        ];
        foreach (var write in others)
            await ReportWriteAsync(report, webhook, bare, write, cancellationToken);
    }

    /// <summary>Other writes, at saturation.</summary>
    private static async Task ReportWriteAsync(Report report, AdmissionServer webhook, AdmissionServer bare, Write write, CancellationToken cancellationToken)
    {
        using var toWebhook = ConnectionSet.Open(webhook, write.Body, Connections);
        using var toBare = ConnectionSet.Open(bare, write.Body, Connections);
        Check(toWebhook.All[0], write.Expected);
        await WarmUpAsync(toWebhook, cancellationToken);
        var (bareTurns, webhookTurns) = await Alternation.MeasureAsync(TurnsOfRun, toBare, toWebhook, each => Throughput.MeasureAsync(each, Turn.SaturatedTime, cancellationToken));
        var (turn, least) = (Throughput.Median(webhookTurns), Throughput.Median(bareTurns));
        var row = report.Add($"{write.Name}: reviews at saturation", turn.PerSecond, "1/s", write.Note);
        report.Add($"{write.Name}: processor for a review", turn.ProcessorMs, "ms", "of the server alone");
        report.AddRatio($"{write.Name}: throughput, webhook to bare", row, report.Add($"{write.Name}: bare", least.PerSecond, "1/s", "the same body"));
    }

    /// <summary>Until the runtime has compiled well what runs often. Saturation alone would not do: it leaves the compiler no time on the server's one processor.</summary>
    private static async Task WarmUpAsync(ConnectionSet connections, CancellationToken cancellationToken)
    {
        for (var turn = 0; turn < TurnsOfRun; turn++)
            await Turn.TakeAsync(connections, cancellationToken);
    }

    /// <summary>One after the other, with all processors: an API server sends such a review once in a while.</summary>
    private static async Task ReportLargestAsync(Report report, AdmissionServer webhook, KubeObject cluster)
    {
        var review = Review.OfSetting(cluster, Setting, Hours);
        using var connection = webhook.Connect(review);
        Check(connection, IsAllowed);
        var samples = await Samples.TakeAsync(Largest, () => { connection.Ask(); });
        report.Add("largest review: answer, median", samples.MedianMs, "ms", $"{review.Length / (double)(1 << 20):0.0} MiB, the most that API servers send");
        report.Add("largest review: answer, longest", samples.P99Ms, "ms", $"of {Largest}");
    }

    /// <summary>A review that is answered otherwise would measure something else.</summary>
    private static void Check(ReviewConnection connection, string expected)
    {
        var answer = Encoding.UTF8.GetString(connection.Ask().Span);
        if (!answer.Contains(expected, StringComparison.Ordinal))
            throw new InvalidOperationException(answer);
    }

    /// <returns>The row of the throughput.</returns>
    private static Row ReportServer(Report report, AdmissionServer server, List<Turn> turns)
    {
        var median = Throughput.Median(turns.ConvertAll(turn => turn.Saturated));
        var row = report.Add($"{server.Name}: reviews at saturation", median.PerSecond, "1/s", $"{Connections} connections, median of {turns.Count}");
        report.Add($"{server.Name}: processor for a review", median.ProcessorMs, "ms", "of the server alone");
        var paced = Samples.Of(turns.SelectMany(turn => turn.Answers.Times));
        report.Add($"{server.Name}: answer at half of that, median", paced.MedianMs, "ms", $"{paced.Times.Length} reviews");
        report.Add($"{server.Name}: answer at half of that, 99 %", paced.P99Ms, "ms", "of all; API servers count up to 5 ms in their first bucket");
        report.Add($"{server.Name}: stolen by the host meanwhile", turns.Sum(turn => turn.Stolen.TotalMilliseconds), "ms", $"in {turns.Count} turns of a second; answers wait for that too");
        report.Add($"{server.Name}: resident memory", server.ResidentMiB, "MiB", "after the load");
        return row;
    }

    /// <param name="Expected">What every answer holds: also that the webhook still hears of Kubernetes.</param>
    private sealed record Write(string Name, string Note, byte[] Body, string Expected);
}
