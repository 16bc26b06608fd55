using System.Collections.Immutable;
using System.Runtime.InteropServices;
using GitOpsKafka.Platform.Lag;
using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Queries.Groups;

/// <summary>The lag of the groups of one cluster in its latest polls. Immutable.</summary>
internal sealed class LagHistory
{
    private const int MaxSamples = 60;

    /// <summary>A short history is padded, so that its first points do not span a whole chart.</summary>
    private const int MinChartPoints = 10;

    /// <summary>The number of polls over which the trend is measured.</summary>
    private const int TrendPolls = 10;

    private readonly ImmutableArray<DateTimeOffset> _times;
    private readonly TimeSpan _interval;

    /// <summary>The samples of each group, oldest first. They end with the last of the times.</summary>
    private readonly Dictionary<string, Sample[]> _samples;

    private readonly Func<string, bool>? _isVisible;

    private LagHistory(
        ImmutableArray<DateTimeOffset> times,
        TimeSpan interval,
        Dictionary<string, Sample[]> samples,
        Func<string, bool>? isVisible = null
    )
    {
        _isVisible = isVisible;
        _times = times;
        _interval = interval;
        _samples = samples;
    }

    public static LagHistory Empty { get; } = new([], TimeSpan.Zero, []);

    /// <summary>Returns the history with the result of one more poll. A failed poll leaves a gap.</summary>
    public LagHistory Add(LagSnapshot snapshot, TimeSpan interval, DateTimeOffset now)
    {
        // A failed poll is retried sooner, but the samples must stay evenly spaced.
        if (_times is [.., var last] && now - last < interval * 0.8)
            return this;
        var samples = new Dictionary<string, Sample[]>(snapshot.Groups.Count, StringComparer.Ordinal);
        foreach (var group in snapshot.Groups.Values)
        {
            var sample = snapshot.IsStale ? default : new Sample(group.Records, group.Seconds);
            samples[group.Id] = [.. SamplesOf(group.Id).TakeLast(MaxSamples - 1), sample];
        }
        return new LagHistory([.. _times.TakeLast(MaxSamples - 1), now], interval, samples);
    }

    /// <summary>Returns the history in which only some groups have samples.</summary>
    public LagHistory Where(Func<string, bool> isVisible) => new(_times, _interval, _samples, isVisible);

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
        _isVisible?.Invoke(group) == false ? [] : _samples.GetValueOrDefault(group, []);

    private TimeChart? ChartOf(string group, string title, ChartUnit unit, Func<Sample, double?> value)
    {
        var samples = SamplesOf(group);
        if (samples.Length == 0)
            return null;
        var points = Math.Max(_times.Length, MinChartPoints);
        var step = _times.Length > 1 ? (_times[^1] - _times[0]) / (_times.Length - 1) : _interval;
        var values = Enumerable.Repeat<double?>(null, points - samples.Length).Concat(samples.Select(value));
        return new TimeChart(title, unit, _times[^1] - (step * points), _times[^1], [new("Lag", [.. values])]);
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Sample(long? Records, double? Seconds);
}
