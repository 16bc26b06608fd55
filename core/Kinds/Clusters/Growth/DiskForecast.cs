using System.ComponentModel;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>When the first volume of a cluster will be full. Immutable.</summary>
public sealed record DiskForecast
{
    private static readonly TimeSpan Horizon = TimeSpan.FromDays(7);

    [Description("The pod of the broker.")]
    public string Pod { get; init; } = "";

    [Description("The ID of the volume.")]
    public int Volume { get; init; }

    [Description("When the volume will be full at its current size and at the rate of the last hour.")]
    public DateTimeOffset FullAt { get; init; }

    /// <summary>Keeps the previous forecast while it is accurate to a quarter, so that the status rarely changes.</summary>
    public static DiskForecast? Of(ImmutableArray<DiskTrend> trends, DiskForecast? previous, DateTimeOffset now)
    {
        if (
            trends.MinBy(trend => trend.SecondsUntilFull ?? double.MaxValue)
            is not { SecondsUntilFull: { } seconds } first
        )
            return null;

        var named = trends.FirstOrDefault(trend => (trend.Pod, trend.Volume) == (previous?.Pod, previous?.Volume));
        if (named?.SecondsUntilFull is { } own && IsAccurate(own) && IsAccurate(seconds))
            return previous;
        return seconds > Horizon.TotalSeconds
            ? null
            : new DiskForecast
            {
                Pod = first.Pod,
                Volume = first.Volume,
                FullAt = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() + (long)seconds),
            };

        bool IsAccurate(double expected) =>
            Math.Abs((previous!.FullAt - now).TotalSeconds - expected) <= Math.Max(60, expected / 4);
    }
}
