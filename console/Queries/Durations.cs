namespace GitOpsKafka.Queries;

/// <summary>Formats and parses durations and timestamps in human-readable form. Pure.</summary>
public static class Durations
{
    /// <summary>
    /// Formats a duration with at most two units, as in the AGE column of kubectl: <c>45s</c>, <c>3h12m</c>, <c>5d</c>.
    /// Below ten seconds, it includes tenths: <c>1.2s</c>.
    /// </summary>
    public static string Format(TimeSpan span) =>
        span switch
        {
            { Ticks: < 0 } => "0s",
            { TotalSeconds: < 10 } => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#}s"),
            { TotalMinutes: < 2 } => $"{(int)span.TotalSeconds}s",
            { TotalMinutes: < 10 } => TwoUnits(span.Minutes, "m", span.Seconds, "s"),
            { TotalHours: < 3 } => $"{(int)span.TotalMinutes}m",
            { TotalHours: < 8 } => TwoUnits(span.Hours, "h", span.Minutes, "m"),
            { TotalDays: < 2 } => $"{(int)span.TotalHours}h",
            { TotalDays: < 8 } => TwoUnits(span.Days, "d", span.Hours, "h"),
            _ => $"{(int)span.TotalDays}d",
        };

    /// <summary>Formats a timestamp in UTC, to the second: <c>2026-03-01 12:00:05Z</c>.</summary>
    public static string FormatTime(DateTimeOffset time) => time.ToString("u", CultureInfo.InvariantCulture);

    /// <summary>
    /// Parses an RFC 3339 timestamp, or a duration before now such as <c>90s</c>, <c>15m</c>, <c>36h</c> or <c>7d</c>.
    /// Returns null if the text is invalid.
    /// </summary>
    public static DateTimeOffset? TryParse(string text, DateTimeOffset now)
    {
        if (GoDuration.TryParse(text) is { } age)
            return age < now - DateTimeOffset.UnixEpoch ? now - age : null;
        return TimeText.TryParse(text);
    }

    private static string TwoUnits(int large, string largeUnit, int small, string smallUnit) =>
        small == 0 ? $"{large}{largeUnit}" : $"{large}{largeUnit}{small}{smallUnit}";
}
