using System.Globalization;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Platform.Kinds.Clusters.Monitoring;

/// <summary>
/// The allowed range of a duration in <c>spec.monitoring</c>. These durations have units from milliseconds to days,
/// such as <c>250ms</c> or <c>30d</c>. Immutable.
/// </summary>
/// <param name="Min">The lowest allowed value, inclusive.</param>
/// <param name="Max">The highest allowed value, inclusive.</param>
internal sealed partial record MonitoringDuration(string Min, string Max)
{
    /// <summary>
    /// Matches a duration in both .NET and RE2. A field needs a minimum length to exclude empty text.
    /// </summary>
    public const string Pattern = "^([0-9]{1,4}d)?([0-9]{1,4}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?([0-9]{1,8}ms)?$";

    public const string Hint = "must be a duration such as 250ms, 5s or 30d";

    public static MonitoringDuration CanaryInterval { get; } = new("100ms", "1m");

    public static MonitoringDuration CanaryTimeout { get; } = new("1s", "1m");

    public static MonitoringDuration Latency { get; } = new("1ms", "1m");

    public static MonitoringDuration Window { get; } = new("1h", "90d");

    public static MonitoringDuration PauseWindow { get; } = new("10s", "30m");

    public static MonitoringDuration LagInterval { get; } = new("1s", "1h");

    /// <returns>Null if the text is null or not a valid duration.</returns>
    public static TimeSpan? TryParse(string? text)
    {
        if (string.IsNullOrEmpty(text) || Duration().Match(text) is not { Success: true } match)
            return null;
        return new TimeSpan(
            ValueOf(match, 1),
            ValueOf(match, 2),
            ValueOf(match, 3),
            ValueOf(match, 4),
            ValueOf(match, 5)
        );
    }

    public bool Contains(TimeSpan value) => value >= TryParse(Min) && value <= TryParse(Max);

    /// <summary>
    /// Parses a duration and limits it to the range, because a resource that was applied without the webhook may
    /// violate the rules. Invalid text yields the maximum, which causes the least load.
    /// </summary>
    public TimeSpan Read(string? text)
    {
        var max = TryParse(Max)!.Value;
        var ticks = Math.Clamp((TryParse(text) ?? max).Ticks, TryParse(Min)!.Value.Ticks, max.Ticks);
        return TimeSpan.FromTicks(ticks);
    }

    private static int ValueOf(Match match, int index) =>
        match.Groups[index] is { Success: true } group
            ? int.Parse(group.ValueSpan.TrimEnd("dhms"), CultureInfo.InvariantCulture)
            : 0;

    [GeneratedRegex(Pattern)]
    private static partial Regex Duration();
}
