using GitOpsKafka.Benchmarks.Admission;
using GitOpsKafka.Benchmarks.Backups;
using GitOpsKafka.Benchmarks.Commits;
using GitOpsKafka.Benchmarks.Consoles;
using GitOpsKafka.Benchmarks.Fleets;
using GitOpsKafka.Benchmarks.Imports;

namespace GitOpsKafka.Benchmarks;

/// <summary>Runs the benchmark that the first argument names.</summary>
internal static class Program
{
    private static readonly Benchmark[] All =
    [
        new NoOpBenchmark(),
        new PlanBenchmark(),
        new CommitBenchmark(),
        new FleetBenchmark(),
        new FootprintBenchmark(),
        new BalanceBenchmark(),
        new RollingRestartBenchmark(),
        new AdmissionBenchmark(),
        new BackupBenchmark(),
        new ConsoleBenchmark(),
        new ImportBenchmark(),
    ];

    internal static async Task<int> Main(string[] args)
    {
        if (args is ["--list"])
        {
            foreach (var known in All)
                Console.WriteLine($"  {known.Name, -9} {known.Purpose}");
            return 0;
        }

        if (
            All.FirstOrDefault(benchmark => benchmark.Name == args.FirstOrDefault()) is not { } benchmark
            || BenchmarkOptions.Parse(args[1..]) is not { } options
        )
        {
            Console.Error.WriteLine(
                $"usage: bench.sh NAME [{BenchmarkOptions.Usage}]; names: "
                    + $"{string.Join(", ", All.Select(known => known.Name))}"
            );
            return 2;
        }

        return await RunAsync(benchmark, options);
    }

    private static async Task<int> RunAsync(Benchmark benchmark, BenchmarkOptions options)
    {
        if (benchmark.GetSkipReason(options) is { } skipReason)
        {
            Console.Error.WriteLine($"{benchmark.Name} cannot run here: {skipReason}");
            return 3;
        }

        using var stop = new CancellationTokenSource();
        Console.CancelKeyPress += (_, keyPress) =>
        {
            keyPress.Cancel = true;
            stop.Cancel();
        };
        var report = new Report(benchmark.Name, options);
        await benchmark.RunAsync(options, report, stop.Token);
        report.Print();
        Console.WriteLine($"\nWrote the report to {report.Write()}");
        return 0;
    }
}
