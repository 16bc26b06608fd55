namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>The allowed range of a duration in <c>spec.monitoring</c>. Immutable.</summary>
/// <param name="Min">The lowest allowed value, inclusive.</param>
/// <param name="Max">The highest allowed value, inclusive.</param>
internal sealed record MonitoringDuration(string Min, string Max)
{
    public static MonitoringDuration CanaryInterval { get; } = new("100ms", "1m");

    public static MonitoringDuration CanaryTimeout { get; } = new("1s", "1m");

    public static MonitoringDuration Latency { get; } = new("1ms", "1m");

    public static MonitoringDuration Window { get; } = new("1h", "90d");

    public static MonitoringDuration PauseWindow { get; } = new("10s", "30m");

    public static MonitoringDuration LagInterval { get; } = new("1s", "1h");

    public bool Contains(TimeSpan value) => value >= DurationText.Parse(Min) && value <= DurationText.Parse(Max);

    /// <summary>
    /// Parses a duration and limits it to the range, because a resource that was applied without the webhook may
    /// violate the rules. Invalid text yields the maximum, which causes the least load.
    /// </summary>
    public TimeSpan Read(string? text)
    {
        var max = DurationText.Parse(Max);
        var ticks = Math.Clamp((DurationText.TryParse(text) ?? max).Ticks, DurationText.Parse(Min).Ticks, max.Ticks);
        return TimeSpan.FromTicks(ticks);
    }
}
