using System.Diagnostics;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>
/// Measures the latency that the webhook adds to a request through a real API server. Each request goes to a namespace
/// that the webhook validates and to one that its configurations exclude.
/// </summary>
internal sealed class AdmissionBenchmark : Benchmark
{
    private const string ScaleStage = "scale";
    private const string PolicyStage = "policies";
    private const int ScaleFactor = 10;

    public override string Name => "admission";

    public override string Purpose =>
        $"the latency that the webhook adds to API requests; --only {ScaleStage}: among 10,000 topics; "
        + $"--only {PolicyStage}: also with 20 policies";

    public override string? GetSkipReason(BenchmarkOptions options) =>
        options.Stage is null or ScaleStage or PolicyStage
            ? TestDependencies.Current.ControllersSkipReason
            : $"it has no stage \"{options.Stage}\"; its stages are \"{ScaleStage}\" and \"{PolicyStage}\"";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var topics = options.Stage is null ? options.Count / 2 : options.Count * ScaleFactor;
        await using var platform = await AdmissionPlatform.StartAsync(
            topics,
            options.Count / 10,
            hasPolicies: options.Stage == PolicyStage,
            cancellationToken
        );
        report.Add("live topics", topics, "", "before the first request");
        var scenarios = options.Stage switch
        {
            ScaleStage => [AdmissionScenario.TopicCreate(options.Count)],
            PolicyStage => [AdmissionScenario.TopicCreateWithPolicies(options.Count)],
            _ => AdmissionScenario.All(options.Count),
        };
        foreach (var scenario in scenarios)
            await MeasureAsync(platform, scenario, report, cancellationToken);
        report.Add("webhook: peak memory", platform.Webhook.Figures.PeakMemoryMiB, "MiB", "resident");
    }

    private static async Task MeasureAsync(
        AdmissionPlatform platform,
        AdmissionScenario scenario,
        Report report,
        CancellationToken cancellationToken
    )
    {
        var warmUpPairs = (scenario.Pairs + 1) / 2;
        for (var number = 0; number < warmUpPairs; number++)
            await SendPairAsync(platform, scenario, number, cancellationToken);

        var reviewsBefore = await platform.Webhook.CountValidationsAsync(cancellationToken);
        var cpuBefore = platform.Webhook.Figures.CpuTime;
        var pairs = new List<(TimeSpan With, TimeSpan Without)>();
        for (var number = 0; number < scenario.Pairs; number++)
            pairs.Add(await SendPairAsync(platform, scenario, warmUpPairs + number, cancellationToken));
        var cpuMs = (platform.Webhook.Figures.CpuTime - cpuBefore).TotalMilliseconds / pairs.Count;
        var reviews = await platform.Webhook.CountValidationsAsync(cancellationToken) - reviewsBefore;
        if (reviews < pairs.Count || reviews >= 2 * pairs.Count)
        {
            throw new InvalidOperationException(
                $"{scenario.Name}: the webhook validated {reviews} requests instead of {pairs.Count}."
            );
        }

        var added = Samples.FromTimes(pairs.Select(pair => pair.With - pair.Without));
        var with = Samples.FromTimes(pairs.Select(pair => pair.With));
        var without = Samples.FromTimes(pairs.Select(pair => pair.Without));
        report.Add($"{scenario.Name}: added latency", added.MedianMs, "ms", $"median of {pairs.Count} pairs");
        report.Add($"{scenario.Name}: median", with.MedianMs, "ms", $"{without.MedianMs:0.00} without the webhook");
        report.Add($"{scenario.Name}: p99", with.P99Ms, "ms", $"{without.P99Ms:0.00} without the webhook");
        report.Add($"{scenario.Name}: webhook CPU time", cpuMs, "ms", "per request, including watch events");
    }

    /// <summary>
    /// Sends one request to both namespaces. The order alternates, because the second request competes with the watch
    /// events that the first one causes.
    /// </summary>
    private static async Task<(TimeSpan With, TimeSpan Without)> SendPairAsync(
        AdmissionPlatform platform,
        AdmissionScenario scenario,
        int number,
        CancellationToken cancellationToken
    )
    {
        var request = scenario.CreateRequest(number);
        if (number % 2 == 0)
        {
            var with = await TimeAsync(AdmissionPlatform.ValidatedNamespace, scenario.ExpectedWarning);
            return (with, await TimeAsync(AdmissionPlatform.ExcludedNamespace, null));
        }

        var without = await TimeAsync(AdmissionPlatform.ExcludedNamespace, null);
        return (await TimeAsync(AdmissionPlatform.ValidatedNamespace, scenario.ExpectedWarning), without);

        async Task<TimeSpan> TimeAsync(string @namespace, string? expectedWarning)
        {
            var started = Stopwatch.GetTimestamp();
            var warnings = await request.SendAsync(platform.Http, @namespace, cancellationToken);
            var elapsed = Stopwatch.GetElapsedTime(started);
            if (expectedWarning is not null && !warnings.Contains(expectedWarning, StringComparison.Ordinal))
            {
                throw new InvalidOperationException(
                    $"{scenario.Name}: expected the warning \"{expectedWarning}\", but got: {warnings}"
                );
            }

            return elapsed;
        }
    }
}
