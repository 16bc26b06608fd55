using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>The usage of one volume of a broker during the last hour. Immutable.</summary>
public sealed record DiskTrend(string Pod, int Volume)
{
    private static readonly TimeSpan Window = TimeSpan.FromHours(1);

    /// <summary>Kafka deletes old segments every five minutes, so any disk seems to fill within less time.</summary>
    private static readonly TimeSpan MinForecastSpan = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan BurstWindow = TimeSpan.FromMinutes(6);

    public string LogDir => NodeRoleView.LogDirOf(Volume);

    /// <summary>The last report that had sizes, or null. An offline directory reports none.</summary>
    public LogDirView? Usage { get; private init; }

    public bool IsOffline { get; private init; }

    /// <summary>The rate of the last minutes, in bytes per second.</summary>
    public double RecentRate => RateWithin(BurstWindow);

    /// <summary>The seconds until the volume is full at the rate of the last hour; null if it does not fill.</summary>
    public double? SecondsUntilFull =>
        !IsOffline
        && Samples is [var first, .., var last]
        && last.At - first.At >= MinForecastSpan
        && RateWithin(Window) is > 0 and var rate
            ? Usage!.UsableBytes / rate
            : null;

    /// <summary>Whether a lack of space could be the reason why Kafka has taken the directory offline.</summary>
    public bool MayBeFull => Usage is null || Usage.UsedRatio >= 0.9 || FillsWithin(BurstWindow);

    private ImmutableArray<(DateTimeOffset At, long UsedBytes)> Samples { get; init; } = [];

    public bool FillsWithin(TimeSpan span) => Usage?.UsableBytes <= RecentRate * span.TotalSeconds;

    public DiskTrend Add(LogDirView directory, DateTimeOffset now) =>
        directory.UsedRatio is null
            ? this with
            {
                IsOffline = directory.IsOffline,
            }
            : this with
            {
                IsOffline = false,
                Usage = directory,
                Samples = Samples
                    .RemoveAll(sample => now - sample.At > Window || IsReplacedBy(directory))
                    .Add((now, directory.TotalBytes - directory.UsableBytes)),
            };

    /// <summary>Adds a health check. A broker that does not respond keeps the trends of the volumes that it has.</summary>
    public static ImmutableArray<DiskTrend> Update(
        ImmutableArray<DiskTrend> trends,
        ClusterNodes nodes,
        KafkaHealthView? health,
        DateTimeOffset now
    )
    {
        var previous = trends.ToDictionary(trend => (trend.Pod, trend.Volume));
        return
        [
            .. from node in nodes.Nodes
            where node.IsBroker
            from volume in node.Pod.Volumes
            let trend = previous.GetValueOrDefault((node.Pod.Name, volume)) ?? new DiskTrend(node.Pod.Name, volume)
            let directory = health?.FindLogDir(node.Pod.NodeId, trend.LogDir)
            select directory is null ? trend : trend.Add(directory, now),
        ];
    }

    private bool IsReplacedBy(LogDirView directory) => directory.TotalBytes < Usage?.TotalBytes * 0.9;

    /// <summary>Returns the slope of the least-squares line, which evens out the deletions of segments.</summary>
    private double RateWithin(TimeSpan window)
    {
        var points = Samples
            .Where(sample => Samples[^1].At - sample.At <= window)
            .Select(sample =>
                (Seconds: (sample.At - Samples[0].At).TotalSeconds, Bytes: sample.UsedBytes - Samples[^1].UsedBytes)
            )
            .ToList();
        if (points.Count < 3)
            return 0;
        var middle = points.Average(point => point.Seconds);
        var variance = points.Sum(point => Math.Pow(point.Seconds - middle, 2));
        return variance > 0 ? points.Sum(point => (point.Seconds - middle) * point.Bytes) / variance : 0;
    }
}
