namespace GitOpsKafka.Benchmarks;

/// <summary>The throughput of a server at saturation. Immutable.</summary>
/// <param name="CpuMs">The server's CPU time per request.</param>
internal sealed record Throughput(double PerSecond, double CpuMs)
{
    public static async Task<Throughput> MeasureAsync(
        ConnectionSet connections,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var cpuTimeBefore = connections.Server.CpuTime;
        var count = await ReviewLoad.SaturateAsync(connections.All, duration, cancellationToken);
        return new Throughput(
            count / duration.TotalSeconds,
            (connections.Server.CpuTime - cpuTimeBefore).TotalMilliseconds / count
        );
    }

    public static Throughput Median(IReadOnlyList<Throughput> rounds) =>
        rounds.OrderBy(round => round.PerSecond).ElementAt(rounds.Count / 2);
}
