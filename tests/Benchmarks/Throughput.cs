namespace GitOpsKafka.Benchmarks;

/// <summary>What a server does at saturation. Immutable.</summary>
/// <param name="ProcessorMs">For one review, of the server alone.</param>
internal sealed record Throughput(double PerSecond, double ProcessorMs)
{
    public static async Task<Throughput> MeasureAsync(ConnectionSet connections, TimeSpan time, CancellationToken cancellationToken)
    {
        var used = connections.Server.ProcessorTime;
        var count = await ReviewLoad.SaturateAsync(connections.All, time, cancellationToken);
        return new Throughput(count / time.TotalSeconds, (connections.Server.ProcessorTime - used).TotalMilliseconds / count);
    }

    public static Throughput Median(IReadOnlyList<Throughput> turns) => turns.OrderBy(turn => turn.PerSecond).ElementAt(turns.Count / 2);
}
