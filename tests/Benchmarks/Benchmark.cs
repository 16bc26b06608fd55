namespace GitOpsKafka.Benchmarks;

/// <summary>A benchmark that <c>bench.sh</c> can run by name.</summary>
internal abstract class Benchmark
{
    public abstract string Name { get; }

    /// <summary>A one-line description for the list of benchmarks.</summary>
    public abstract string Purpose { get; }

    /// <summary>Returns what this machine lacks to run the benchmark, or null if the benchmark can run.</summary>
    public virtual string? GetSkipReason(BenchmarkOptions options) => null;

    public abstract Task RunAsync(BenchmarkOptions options, Report report, CancellationToken cancellationToken);
}
