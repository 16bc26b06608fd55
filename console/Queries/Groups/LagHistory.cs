using System.Runtime.InteropServices;
using GitOpsKafka.Core.Lag;
using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Queries.Groups;

/// <summary>The lag of the groups of one cluster in its latest polls. Immutable.</summary>
/// <param name="samplesByGroup">The samples of each group, oldest first. They end with the last of the times.</param>
internal sealed class LagHistory(
    ImmutableArray<DateTimeOffset> times,
    TimeSpan pollInterval,
    Dictionary<string, LagHistory.Sample[]> samplesByGroup,
    Func<string, bool>? isVisible = null
)
{
    private const int MaxSamples = 60;

    /// <summary>A short history is padded, so that its first points do not span a whole chart.</summary>
    private const int MinChartPoints = 10;

    /// <summary>The number of polls over which the trend is measured.</summary>
    private const int TrendPolls = 10;

    public static LagHistory Empty { get; } = new([], TimeSpan.Zero, []);

    /// <summary>Returns the history with the result of one more poll. A failed poll leaves a gap.</summary>
    public LagHistory Add(LagSnapshot snapshot, TimeSpan interval, DateTimeOffset now)
    {
        // A failed poll is retried sooner, but the samples must stay evenly spaced.
        if (times is [.., var last] && now - last < interval * 0.8)
            return this;
        var samples = new Dictionary<string, Sample[]>(snapshot.Groups.Count, StringComparer.Ordinal);
        foreach (var group in snapshot.Groups.Values)
        {
            var sample = snapshot.IsStale ? default : new Sample(group.Records, group.Seconds);
            samples[group.Id] = [.. SamplesOf(group.Id).TakeLast(MaxSamples - 1), sample];
        }
        return new LagHistory([.. times.TakeLast(MaxSamples - 1), now], interval, samples);
    }

    /// <summary>Returns the history in which only some groups have samples.</summary>
    public LagHistory Where(Func<string, bool> predicate) => new(times, pollInterval, samplesByGroup, predicate);

    /// <summary>Returns by how many records the lag has grown recently, or null if that is not known yet.</summary>
    public long? GrowthOf(string group)
    {
        var samples = SamplesOf(group);
        if (samples is not [.., _, { Records: { } latest }])
            return null;
        for (var index = Math.Max(0, samples.Length - 1 - TrendPolls); index < samples.Length - 1; index++)
        {
            if (samples[index].Records is { } earlier)
                return latest - earlier;
        }
        return null;
    }

    /// <returns>Null if the group has no samples.</returns>
    public TimeChart? RecordsOf(string group) =>
        ChartOf(group, "Lag in records", ChartUnit.Records, sample => sample.Records);

    /// <returns>Null if the group has no samples.</returns>
    public TimeChart? SecondsOf(string group) =>
        ChartOf(group, "Lag in time", ChartUnit.Seconds, sample => sample.Seconds);

    private Sample[] SamplesOf(string group) =>
        isVisible?.Invoke(group) == false ? [] : samplesByGroup.GetValueOrDefault(group, []);

    private TimeChart? ChartOf(string group, string title, ChartUnit unit, Func<Sample, double?> value)
    {
        var samples = SamplesOf(group);
        if (samples.Length == 0)
            return null;
        var points = Math.Max(times.Length, MinChartPoints);
        var step = times.Length > 1 ? (times[^1] - times[0]) / (times.Length - 1) : pollInterval;
        var values = Enumerable.Repeat<double?>(null, points - samples.Length).Concat(samples.Select(value));
        return new TimeChart(title, unit, times[^1] - (step * points), times[^1], [new("Lag", [.. values])]);
    }

    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Sample(long? Records, double? Seconds);
}
