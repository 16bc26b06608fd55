namespace GitOpsKafka.Benchmarks;

/// <summary>One short round of load on one server: first at saturation, then at half of that rate. Immutable.</summary>
/// <param name="Latencies">The latencies at half load.</param>
/// <param name="Steal">The CPU time that the host took during the half load.</param>
internal sealed record LoadRound(Throughput Saturated, Samples Latencies, TimeSpan Steal)
{
    public static TimeSpan SaturatedDuration { get; } = TimeSpan.FromSeconds(0.5);

    private static TimeSpan PacedDuration { get; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Runs one round. The paced rate is half of the throughput just measured, because half of an older measurement may
    /// already saturate the server.
    /// </summary>
    public static async Task<LoadRound> RunAsync(ConnectionSet connections, CancellationToken cancellationToken)
    {
        var saturated = await Throughput.MeasureAsync(connections, SaturatedDuration, cancellationToken);
        var stealBefore = StealTime.ReadTotal();
        var latencies = await ReviewLoad.SendAtRateAsync(
            connections.All,
            saturated.PerSecond / 2,
            PacedDuration,
            cancellationToken
        );
        return new LoadRound(saturated, latencies, StealTime.ReadTotal() - stealBefore);
    }
}
