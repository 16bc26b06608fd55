namespace GitOpsKafka.Benchmarks;

/// <summary>
/// Measures a rolling restart of 50 brokers in 3 racks for a new image, one broker at a time and one rack at a time. It
/// runs the real worker on a simulated platform in simulated time. Both strategies must keep every partition at or
/// above <c>min.insync.replicas</c>.
/// </summary>
internal sealed class RollingRestartBenchmark : Benchmark
{
    public override string Name => "roll";

    public override string Purpose =>
        "a rolling restart of 50 brokers in 3 racks, by broker and by rack, in simulated time";

    public override async Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken)
    {
        var sequentialRow = await MeasureAsync("one broker at a time", "1", options, report);
        var perRackRow = await MeasureAsync("one rack at a time", "rack", options, report);
        report.AddRatio("time ratio, by broker to by rack", sequentialRow, perRackRow);
    }

    private static Task<Row> MeasureAsync(string label, string maxUnavailable, BenchmarkOptions options, Report report)
    {
        var restart = new SimulatedRollingRestart(maxUnavailable, options.Count);
        var duration = restart.Run();
        report.Add($"{label}: partitions that fell below min.insync.replicas", restart.UnavailableWrites, "partitions");
        return Task.FromResult(
            report.Add(
                label,
                duration.TotalMinutes,
                "minutes",
                "simulated; a broker needs about 2 minutes to stop, start and catch up"
            )
        );
    }
}
