using System.Diagnostics;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures a reconciliation that finds nothing to do. The baseline is <c>kubectl diff</c> with the same manifests on
/// the same server.
/// </summary>
internal sealed class NoOpBenchmark : Benchmark
{
    private const int WarmUpPasses = 100;
    private const int MeasuredPasses = 200;
    private const int GitPolls = 50;

    public override string Name => "noop";

    public override string Purpose => "a reconciliation that finds nothing to do, compared with kubectl diff";

    public override string? GetSkipReason(BenchmarkOptions options) =>
        TestDependencies.Current.ControllersSkipReason ?? TestDependencies.Current.GitHttpsSkipReason;

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var apiServer = await BenchmarkApiServer.StartAsync(cancellationToken, Workload.Namespace);
        await using var git = await GitServer.StartAsync(cancellationToken);
        using var folder = new TempFolder("bench-noop");
        using var source = await CreateSourceAsync(git, folder, Workload.Files(options.Count), cancellationToken);
        var revision = await source.ReadAsync(cancellationToken);
        if (!revision.IsValid)
            throw new InvalidOperationException(revision.Errors[0].ToString());
        var caches = new WatchCaches(
            apiServer.Api,
            null,
            TimeProvider.System,
            new Random(),
            NullLoggerFactory.Instance
        );
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = caches.RunAsync(stop.Token);
        await caches.WaitForSyncAsync(cancellationToken);
        var platform = new SyncedPlatform(apiServer.Api, caches, revision);
        await platform.ConvergeAsync(cancellationToken);

        var fullPassRow = await MeasureAsync(report, apiServer.Api, source, revision, platform, cancellationToken);
        await stop.CancelAsync();
        await watching;
        await CompareWithKubectlAsync(report, options, apiServer, folder, revision, fullPassRow, cancellationToken);
    }

    private static async Task<Row> MeasureAsync(
        Report report,
        KubernetesHttpApi api,
        GitDesiredSource source,
        Revision revision,
        SyncedPlatform platform,
        CancellationToken cancellationToken
    )
    {
        var publisher = new CountingPublisher();
        var reconciler = new Reconciler.Loop.Reconciler(
            publisher,
            PlanPolicy.Default,
            TimeProvider.System,
            new RequestLog(TimeProvider.System, TimeSpan.FromMinutes(10)),
            NullLogger<Reconciler.Loop.Reconciler>.Instance
        );
        var objectCount = platform.Observe().Objects.Sum(type => type.Value.Count);
        report.Add("objects in the caches", objectCount, "objects", $"{revision.Resources.Count} of them from Git");

        var firstPassStarted = Stopwatch.GetTimestamp();
        await reconciler.PassAsync(revision, platform.Observe(), cancellationToken);
        report.Add(
            "first pass",
            Stopwatch.GetElapsedTime(firstPassStarted).TotalMilliseconds,
            "ms",
            "announces the revision; includes JIT compilation"
        );
        await Samples.MeasureAsync(WarmUpPasses, () => PlanAll(revision, platform));
        await Samples.MeasureAsync(WarmUpPasses, () =>
            reconciler.PassAsync(revision, platform.Observe(), cancellationToken)
        );
        var (publishedBefore, requestsBefore) = (publisher.Count, api.RequestCount);

        var cluster = revision.Resources.Values.Select(desired => desired.Value).OfType<KafkaCluster>().Single();
        var rendering = await Samples.MeasureAsync(MeasuredPasses, () =>
            ClusterRenderer.Render(cluster, "8a4d0c3e-1d4f-4b53-9d0b-6e6c0a7b2f41")
        );
        report.Add("cluster rendering, CPU time", rendering.CpuMs, "ms", "part of a full pass");
        var plans = await Samples.MeasureAsync(MeasuredPasses, () => PlanAll(revision, platform));
        var fullPassRow = report.Add(
            "full pass, median",
            plans.MedianMs,
            "ms",
            $"of {MeasuredPasses}; compares everything after a change in Kubernetes and finds nothing to do"
        );
        report.Add("full pass, p99", plans.P99Ms, "ms");
        report.Add("full pass, CPU time", plans.CpuMs, "ms", "mean; independent of the machine's load");
        report.Add("full pass, allocated", plans.AllocatedBytes / 1024, "KiB");
        var passes = await Samples.MeasureAsync(MeasuredPasses, () =>
            reconciler.PassAsync(revision, platform.Observe(), cancellationToken)
        );
        report.Add(
            "idle pass, median",
            passes.MedianMs,
            "ms",
            $"of {MeasuredPasses}; nothing changed since the last pass"
        );
        report.Add("idle pass, p99", passes.P99Ms, "ms");
        report.Add("idle pass, CPU time", passes.CpuMs, "ms", "mean; independent of the machine's load");
        report.Add("idle pass, allocated", passes.AllocatedBytes / 1024, "KiB");
        var polls = await Samples.MeasureAsync(GitPolls, async () =>
            await reconciler.PassAsync(await source.ReadAsync(cancellationToken), platform.Observe(), cancellationToken)
        );
        report.Add("Git poll and pass, median", polls.MedianMs, "ms", $"of {GitPolls}; queries the branch over HTTPS");
        report.Add("Git poll and pass, p99", polls.P99Ms, "ms");
        report.Add(
            "requests to the API server",
            api.RequestCount - requestsBefore,
            "requests",
            $"in all {(2 * MeasuredPasses) + GitPolls} passes"
        );
        report.Add("events published", publisher.Count - publishedBefore, "events", "in all passes");
        return fullPassRow;
    }

    private static void PlanAll(Revision revision, SyncedPlatform platform)
    {
        if (!Planner.Plan(revision, platform.Observe(), PlanPolicy.Default).IsEmpty)
            throw new InvalidOperationException("The platform is no longer in sync.");
    }

    private static async Task CompareWithKubectlAsync(
        Report report,
        BenchmarkOptions options,
        BenchmarkApiServer apiServer,
        TempFolder folder,
        Revision revision,
        Row fullPassRow,
        CancellationToken cancellationToken
    )
    {
        var file = folder.File("manifests.yaml");
        await File.WriteAllTextAsync(file, RenderAppliedManifests(revision), cancellationToken);
        var serverSide = await DiffAsync(
            apiServer,
            options.Runs,
            file,
            cancellationToken,
            "--server-side",
            "--force-conflicts",
            "--field-manager=gitopskafka"
        );
        report.AddRatio(
            "time ratio, server-side diff to full pass",
            report.Add("kubectl diff --server-side", serverSide.MedianMs, "ms", $"median of {options.Runs}"),
            fullPassRow
        );
        var clientSide = await DiffAsync(apiServer, options.Runs, file, cancellationToken);
        report.AddRatio(
            "time ratio, client-side diff to full pass",
            report.Add("kubectl diff", clientSide.MedianMs, "ms", $"median of {options.Runs}"),
            fullPassRow
        );
    }

    /// <summary>
    /// Returns the manifests with the labels and annotations that were applied, so that kubectl finds no difference
    /// either.
    /// </summary>
    private static string RenderAppliedManifests(Revision revision)
    {
        var effects = revision.Resources.Values.Select(desired =>
            (Effect.ApplyObject)
                Planner
                    .PlanOne(desired, revision.Commit, ObservedStates.Empty)!
                    .Effects.First(effect => effect is Effect.ApplyObject)
        );
        return string.Concat(effects.Select(effect => $"---\n{effect.Desired.Json.GetRawText()}\n"));
    }

    private static async Task<Samples> DiffAsync(
        BenchmarkApiServer apiServer,
        int runs,
        string file,
        CancellationToken cancellationToken,
        params string[] flags
    )
    {
        var lastResult = "";
        var samples = await Samples.MeasureAsync(runs, async () =>
        {
            var run = await apiServer.Kubectl.RunAsync(cancellationToken, ["diff", .. flags, "-f", file]);
            lastResult = $"exit code {run.ExitCode}, {run.Output.Length} characters of differences {run.Error.Trim()}";
        });
        Console.WriteLine($"  kubectl diff {string.Join(' ', flags)}: {lastResult}");
        return samples;
    }

    private static async Task<GitDesiredSource> CreateSourceAsync(
        GitServer git,
        TempFolder folder,
        Dictionary<string, string?> files,
        CancellationToken cancellationToken
    )
    {
        var repository = await git.CreateRepositoryAsync("platform", cancellationToken);
        var workingCopy = await repository.CloneAsync(cancellationToken);
        await workingCopy.CommitAndPushAsync(files, "Describe the platform", cancellationToken);
        var options = new GitSourceOptions
        {
            Url = repository.HttpsUrl,
            Branch = "main",
            CaFile = git.CaFile,
            CacheDirectory = folder.CreateFolder("git"),
        };
        return new(
            Options.Create(options),
            ReconcilerServices.CreateReading(),
            new RevisionSequence(),
            TimeProvider.System,
            NullLogger<GitDesiredSource>.Instance
        );
    }
}
