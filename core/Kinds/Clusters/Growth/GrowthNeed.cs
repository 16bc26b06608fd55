using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>A volume that is running out of space, and the size that it should get. Immutable.</summary>
/// <param name="Reason">A phrase that follows "because".</param>
public sealed record GrowthNeed(GrowingVolume Volume, Quantity Size, string Reason)
{
    private static readonly TimeSpan LeadTime = TimeSpan.FromMinutes(30);

    /// <summary>Clouds limit how often a disk can be modified, so one step should last for hours.</summary>
    private static readonly TimeSpan Reserve = TimeSpan.FromHours(6);

    /// <inheritdoc cref="Advice.Obstacle"/>
    public string? Obstacle { get; init; }

    /// <summary>Returns the need of a volume that Kafka no longer uses. An unfinished expansion may suffice.</summary>
    public static GrowthNeed OfFull(GrowingVolume volume, string reason) =>
        volume.IsExpanding ? new(volume, volume.Requested, reason) : By(1.5, volume, reason);

    /// <returns>Null if the volume has enough space, or will have it soon.</returns>
    public static GrowthNeed? Of(GrowingVolume volume, DiskTrend trend)
    {
        var threshold = volume.Policy.ThresholdPercent / 100.0;
        if (
            trend.Usage is not { UsedRatio: { } used } usage
            || (used < threshold && !(used >= 0.5 && trend.FillsWithin(LeadTime)))
        )
            return null;

        var reason =
            $"{volume.Name} is {used * 100:0}% full"
            + (trend.RecentRate >= 1024 ? $" and gains {ByteSize.Format(trend.RecentRate)}/s" : "");
        // A file system is a few percent smaller than its volume. If it is much smaller, it has not grown yet.
        var capacity = (double)volume.Capacity.Value;
        if (volume.IsExpanding || usage.TotalBytes < capacity * 0.85)
            return used < 0.9
                ? null
                : new(volume, volume.Requested, reason)
                {
                    Obstacle = $"the storage driver to expand {volume.Name}; see the events of that PVC",
                };

        var needed = (used + (trend.RecentRate * Reserve.TotalSeconds / usage.TotalBytes)) / threshold;
        var need = By(
            needed switch
            {
                <= 1.25 => 1.25,
                <= 1.5 => 1.5,
                _ => 2,
            },
            volume,
            reason
        );
        return usage.TotalBytes > capacity * 1.5
            ? need with
            {
                Obstacle = $"you to free space on the file system that {volume.Name} shares with other data",
            }
            : need;
    }

    /// <summary>Advises the growth of all volumes that can grow, or else reports the others.</summary>
    public static Advice? Advise(IEnumerable<GrowthNeed> needs)
    {
        var group = needs
            .GroupBy(need => (need.Volume.Policy.Mode != AutomationMode.Apply, need.Obstacle is not null))
            .MinBy(group => group.Key);
        if (group?.First() is not { } first)
            return null;
        var sizes = group.ToDictionary(need => need.Volume.Name, need => need.Size);
        return GrowthRequest.Advise(sizes, first.Reason, first.Volume.Policy.Mode) with { Obstacle = first.Obstacle };
    }

    private static GrowthNeed By(double factor, GrowingVolume volume, string reason)
    {
        var bytes = (double)volume.Capacity.Value * factor;
        var unit = bytes > 1L << 30 ? 1L << 30 : 1L << 20;
        var size = Quantity.Parse(Print.Bytes((long)Math.Ceiling(bytes / unit) * unit));
        return volume.Capacity < volume.Policy.MaxSize
            ? new(volume, volume.Limit(size), reason)
            : new(volume, size, reason) { Obstacle = $"a growth.maxSize above {volume.Capacity}" };
    }
}
