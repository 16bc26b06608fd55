namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures reading a whole repository and planning it against an empty state. No server is involved.
/// </summary>
internal sealed class PlanBenchmark : Benchmark
{
    private const int WarmRuns = 20;

    public override string Name => "plan";

    public override string Purpose => "parsing all manifests and planning them against an empty state";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var files = Workload
            .Files(options.Count)
            .ToDictionary(file => file.Key, file => Encoding.UTF8.GetBytes(file.Value!));
        report.Add("manifests", files.Values.Sum(bytes => bytes.Length) / 1024.0, "KiB", $"in {files.Count} files");

        List<ManifestFile> parsed = [];
        await MeasureAsync(report, "parse", () => parsed = Parse(files));
        Revision? revision = null;
        await MeasureAsync(report, "assemble and validate", () =>
            revision = RevisionReader.Read(Workload.Commit, parsed)
        );
        if (revision is not { IsValid: true })
            throw new InvalidOperationException(revision!.Errors[0].ToString());
        Plan? plan = null;
        await MeasureAsync(report, "plan that creates everything", () =>
            plan = Planner.Plan(revision, ObservedStates.Empty, PlanPolicy.Default)
        );
        report.Add("changes in the plan", plan!.Changes.Length, "changes");
        report.Add(
            "memory retained by the files and the revision",
            MeasureRetainedKiB(() => RevisionReader.Read(Workload.Commit, Parse(files))),
            "KiB"
        );
        report.Add(
            "memory retained by the plan",
            MeasureRetainedKiB(() => Planner.Plan(revision, ObservedStates.Empty, PlanPolicy.Default)),
            "KiB"
        );
    }

    private static List<ManifestFile> Parse(Dictionary<string, byte[]> files) =>
        [.. files.Select(file => ManifestParser.Parse(file.Key, file.Value, ManifestLimits.Default))];

    private static async Task MeasureAsync(Report report, string label, Action action)
    {
        var cold = await Samples.MeasureAsync(1, action);
        report.Add($"{label}, cold", cold.MedianMs, "ms", "first run in the process; includes JIT compilation");
        await Samples.MeasureAsync(WarmRuns, action);
        var warm = await Samples.MeasureAsync(WarmRuns, action);
        report.Add($"{label}, warm", warm.MedianMs, "ms", $"median of {WarmRuns}");
        report.Add($"{label}, CPU time", warm.CpuMs, "ms", "mean of the warm runs; independent of the machine's load");
        report.Add($"{label}, allocated", warm.AllocatedBytes / 1024, "KiB");
    }

    private static double MeasureRetainedKiB(Func<object> create)
    {
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var result = create();
        var after = GC.GetTotalMemory(forceFullCollection: true);
        GC.KeepAlive(result);
        return (after - before) / 1024.0;
    }
}
