namespace GitOpsKafka.Benchmarks;

/// <summary>A short time in which one server has the load: at saturation, then at half of that. Immutable.</summary>
/// <param name="Answers">At half of saturation.</param>
/// <param name="Stolen">By the host, at half of saturation.</param>
internal sealed record Turn(Throughput Saturated, Samples Answers, TimeSpan Stolen)
{
    public static TimeSpan SaturatedTime { get; } = TimeSpan.FromSeconds(0.5);

    private static TimeSpan PacedTime { get; } = TimeSpan.FromSeconds(1);

    /// <summary>Paced at half of what the server could do just now: half of what it could a minute ago may be all that it can.</summary>
    public static async Task<Turn> TakeAsync(ConnectionSet connections, CancellationToken cancellationToken)
    {
        var saturated = await Throughput.MeasureAsync(connections, SaturatedTime, cancellationToken);
        var stolen = StolenTime.SoFar();
        var answers = await ReviewLoad.PaceAsync(connections.All, saturated.PerSecond / 2, PacedTime, cancellationToken);
        return new Turn(saturated, answers, StolenTime.SoFar() - stolen);
    }
}
