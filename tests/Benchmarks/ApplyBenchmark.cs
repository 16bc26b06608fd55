using GitOpsKafka.Platform.Planning;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures the time from a requested change to the applied change in a real worker process. The baseline is <c>kubectl
/// apply --server-side</c> with the same manifests. The worker does more than kubectl: it also creates the topics in
/// Kafka, writes statuses and events, and writes the audit log.
/// </summary>
internal sealed class ApplyBenchmark : Benchmark
{
    private const int WarmUpTopics = 100;

    public override string Name => "apply";

    public override string Purpose => "topics applied by a worker, compared with kubectl apply";

    public override string? GetSkipReason(BenchmarkOptions options) =>
        BenchmarkApiServer.GetSkipReason(options) ?? TestDependencies.Current.KafkaSkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var apiServer = await BenchmarkApiServer.StartAsync(
            options,
            cancellationToken,
            Workload.Namespace,
            "by-kubectl"
        );
        await using var kafka = await KafkaBroker.StartNewAsync(cancellationToken);
        await TopicCreationBaseline.MeasureAsync(report, kafka.BootstrapServers, cancellationToken);
        await using var worker = await WorkerProcess.StartAsync(
            apiServer.Kubeconfig,
            kafka.BootstrapServers,
            cancellationToken
        );
        await using var bus = await ChangeBus.StartAsync(kafka.BootstrapServers, worker.Folder, cancellationToken);
        await bus.ApplyAsync(PlanTopics("warm-up", WarmUpTopics), cancellationToken);

        var workerRates = new List<double>();
        var kubectlRates = new List<double>();
        var (cpuTimeBefore, requestsBefore) = (worker.CpuTime, await worker.CountApiRequestsAsync(cancellationToken));
        for (var run = 0; run < options.Runs; run++)
        {
            workerRates.Add(
                options.Count
                    / (await bus.ApplyAsync(PlanTopics($"orders-{run}", options.Count), cancellationToken)).TotalSeconds
            );
            Console.WriteLine($"  run {run + 1}: worker {workerRates[^1]:0.0} topics/s");
            kubectlRates.Add(
                options.Count
                    / (
                        await ApplyWithKubectlAsync(apiServer, $"orders-{run}", options.Count, cancellationToken)
                    ).TotalSeconds
            );
            Console.WriteLine($"  run {run + 1}: kubectl {kubectlRates[^1]:0.0} topics/s");
        }

        var topics = options.Count * (double)options.Runs;
        report.Add(
            "worker: CPU time",
            (worker.CpuTime - cpuTimeBefore).TotalMilliseconds / topics,
            "ms/topic",
            "independent of the machine's load"
        );
        report.Add(
            "worker: requests to the API server",
            (await worker.CountApiRequestsAsync(cancellationToken) - requestsBefore) / topics,
            "per topic",
            "kubectl sends a get and a patch"
        );
        var workerRow = report.Add(
            "worker: requested to applied",
            Median(workerRates),
            "topics/s",
            $"median of {options.Runs}; includes the resource, the Kafka topic, status, events and audit log; "
                + "concurrency 16"
        );
        var kubectlRow = report.Add(
            "kubectl apply --server-side",
            Median(kubectlRates),
            "topics/s",
            $"median of {options.Runs}; writes only the resource"
        );
        report.AddRatio("throughput ratio, worker to kubectl", workerRow, kubectlRow);
    }

    private static List<Change> PlanTopics(string prefix, int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(number =>
                    Workload.ParseResource($"{prefix}.yaml", Workload.Topic($"{prefix}-{number:0000}", 1))
                )
                .Select(desired => Planner.PlanOne(desired, Workload.Commit, ObservedStates.Empty)!),
        ];

    private static async Task<TimeSpan> ApplyWithKubectlAsync(
        BenchmarkApiServer apiServer,
        string prefix,
        int count,
        CancellationToken cancellationToken
    )
    {
        var manifests = string.Concat(
            Enumerable
                .Range(0, count)
                .Select(number => "---\n" + Workload.Topic($"{prefix}-{number:0000}", 1, "by-kubectl"))
        );
        return (await apiServer.Kubectl.ApplyAsync(manifests, cancellationToken)).EnsureSuccess().Duration;
    }

    private static double Median(List<double> values) => values.Order().ElementAt((values.Count - 1) / 2);
}
