using GitOpsKafka.Benchmarks.Backups;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Ui;

namespace GitOpsKafka.Benchmarks.Consoles;

/// <summary>
/// Measures the startup, a restart, the memory and the response time of every view of the console. There are 100 audit events for
/// each topic, so <c>--count 10000</c> gives a million.
/// </summary>
internal sealed class ConsoleBenchmark : Benchmark
{
    private const int RequestsPerRun = 3;

    /// <summary>The log needs room for its fixed commits and for one of each rare activity.</summary>
    private const int MinTopics = 100;

    /// <summary>Long enough for the watch and the consumer to deliver a change. A request would warm the view.</summary>
    private static readonly TimeSpan DeliveryTime = TimeSpan.FromMilliseconds(400);

    public override string Name => "console";

    public override string Purpose => "the console's startup, memory and views, with 100 audit events for each topic";

    public override string? GetSkipReason(BenchmarkOptions options) =>
        options.Count < MinTopics
            ? $"it needs at least --count {MinTopics}"
            : TestDependencies.Current.KafkaSkipReason ?? TestDependencies.Current.ControllersSkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var size = new PlatformSize(options.Count);
        await using var platform = new ConsolePlatform(size);
        await platform.StartAsync(cancellationToken);
        var events = platform.Events;
        report.Add("audit events", events.Records, "events", $"{events.Bytes >> 20} MiB without compression");
        using var clients = new PlainClients(platform.BootstrapServers);
        // The first read warms the broker.
        clients.Discard(EventTopicWriter.Topic, EventTopicWriter.Partitions, events.Records);
        var discarded = clients.Discard(EventTopicWriter.Topic, EventTopicWriter.Partitions, events.Records);
        var consumer = report.Add("bare consumer", discarded.TotalSeconds, "s", "reads and discards the events");

        await using var issuer = await OidcIssuer.StartAsync(TimeProvider.System);
        using var scratch = new TempFolder("bench-console-scratch");
        ViewTimer timer;
        await using (var console = new ConsoleProcess(platform, issuer, scratch.Path))
        {
            await MeasureStartupAsync("start", console, consumer, events.Records, report, cancellationToken);
            timer = new ViewTimer(console, options.Runs * RequestsPerRun, cancellationToken);
            if (options.Includes("views"))
                await MeasureViewsAsync(platform, console, size, timer, report, cancellationToken);
            report.Add("memory at the end", console.MemoryMiB, "MiB", "resident");
            report.Add("peak memory", console.PeakMemoryMiB, "MiB", "resident, with a heap limit of 384 MiB");
            report.Add("scratch files", console.ScratchMiB, "MiB");
        }

        // A restarted container keeps its emptyDir volume. A new pod does not, so it takes as long as the first start.
        await using var restarted = new ConsoleProcess(platform, issuer, scratch.Path);
        await MeasureStartupAsync("restart", restarted, consumer, events.Records, report, cancellationToken);
        report.Add("peak memory after the restart", restarted.PeakMemoryMiB, "MiB", "resident, without the views");
        // The setup takes minutes, so one run reports every view that lacks its data.
        if (timer.Problems.Count > 0)
            throw new InvalidOperationException(string.Join('\n', timer.Problems));
    }

    private static async Task MeasureStartupAsync(
        string phase,
        ConsoleProcess console,
        Row consumer,
        int records,
        Report report,
        CancellationToken cancellationToken
    )
    {
        await console.WaitUntilReadyAsync(cancellationToken);
        report.Add($"{phase} until ready", console.Age.TotalSeconds, "s", "pages are served from here on");
        var ready = console.Age;
        await console.SignInAsync(ConsolePlatform.Administrator, cancellationToken);
        report.Add(
            $"login and first page after the {phase}",
            (console.Age - ready).TotalMilliseconds,
            "ms",
            "while the index is loading"
        );

        var slowest = await console.WaitForAsync(
            Links.Audit,
            view => TextAt(view, "index", "state") == "live",
            cancellationToken
        );
        var loaded = report.Add($"{phase} until indexed", console.Age.TotalSeconds, "s", Usage(console));
        report.AddRatio($"indexing after the {phase}", loaded, consumer);
        report.Add($"slowest search during the {phase}", slowest.TotalMilliseconds, "ms");
        await console.WaitForAsync(
            Links.Verification,
            view => TextAt(view, "summary", "status") != "verifying",
            cancellationToken
        );
        report.Add($"{phase} until verified", console.Age.TotalSeconds, "s", Usage(console));

        var log = await GetJsonAsync(console, Links.Audit, cancellationToken);
        var verification = await GetJsonAsync(console, Links.Verification, cancellationToken);
        var indexed = log.GetProperty("events").GetProperty("total").GetInt32();
        var summary = verification.GetProperty("summary");
        var isComplete = indexed == records || log.GetProperty("index").TryGetProperty("droppedUntil", out _);
        if (!isComplete || TextAt(summary, "status") != "intact" || !summary.GetProperty("isSigned").GetBoolean())
            throw new InvalidOperationException($"The console has {indexed} of {records} events: {verification}");
    }

    private static async Task MeasureViewsAsync(
        ConsolePlatform platform,
        ConsoleProcess console,
        PlatformSize size,
        ViewTimer timer,
        Report report,
        CancellationToken cancellationToken
    )
    {
        await console.WaitForAsync(
            Links.Groups,
            view => view.GetRawText().Contains("billing-", StringComparison.Ordinal),
            cancellationToken
        );
        var oldest = await GetJsonAsync(console, $"{Links.Audit}?type=change&page=999999", cancellationToken);
        var oldestEvent = TextAt(oldest.GetProperty("events").GetProperty("items").EnumerateArray().Last(), "id");
        await console.SignInAsync(ConsolePlatform.Developer, cancellationToken);
        var asset = await timer.MedianAsync(
            new MeasuredView("asset", StaticAssets.Stylesheet.Url, ":root"),
            ConsolePlatform.Administrator
        );
        var baseline = report.Add("static asset", asset, "ms", "median");

        var medians = new List<Row>();
        foreach (var view in MeasuredView.All(size, platform.History, oldestEvent))
            medians.Add(await MeasureViewAsync(platform, timer, view, asset, report, cancellationToken));

        var slowest = medians.MaxBy(row => row.Value)!;
        report.Add("slowest median", slowest.Value, "ms", $"{slowest.What}; the goal is 200 ms");
        report.AddRatio("slowest view", slowest, baseline);
        report.Add("slowest request", timer.Slowest.Ms, "ms", $"{timer.Slowest.View}; the limit is 1,000 ms");
    }

    private static async Task<Row> MeasureViewAsync(
        ConsolePlatform platform,
        ViewTimer timer,
        MeasuredView view,
        double asset,
        Report report,
        CancellationToken cancellationToken
    )
    {
        var first = await timer.OnceAsync(view, ConsolePlatform.Administrator);
        var median = await timer.MedianAsync(view, ConsolePlatform.Administrator);
        var limited = view.IsVisibleToDeveloper
            ? $"{await timer.MedianAsync(view, ConsolePlatform.Developer):0}"
            : "none";
        await platform.ChangeTopicAsync(cancellationToken);
        await Task.Delay(DeliveryTime, cancellationToken);
        var changed = await timer.OnceAsync(view, ConsolePlatform.Administrator);
        var note =
            $"{median / asset:0} times the asset; first {first:0}, after a change {changed:0}, limited {limited}";
        return report.Add(view.Name, median, "ms", note);
    }

    private static async Task<JsonElement> GetJsonAsync(
        ConsoleProcess console,
        string url,
        CancellationToken cancellationToken
    ) =>
        JsonElement.Parse(
            (await console.GetAsync(Links.Api + url, ConsolePlatform.Administrator, cancellationToken)).Body
        );

    private static string TextAt(JsonElement json, params string[] path) =>
        path.Aggregate(json, (parent, name) => parent.GetProperty(name)).GetString()!;

    private static string Usage(ConsoleProcess console) =>
        $"{console.CpuTime.TotalSeconds:0.0} s of CPU, {console.MemoryMiB:0} MiB resident";
}
