namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Evaluates <c>spec.rolling.windows</c>, which restricts when ready nodes can restart. Pure.</summary>
public static class RollingRestartWindows
{
    /// <summary>
    /// Returns whether a window is open, which is always true if there are no windows. An invalid window that bypassed
    /// the schema and the rules never opens.
    /// </summary>
    public static bool IsOpen(IReadOnlyList<RollingWindow> windows, DateTimeOffset now) =>
        windows.Count == 0 || windows.Any(window => IsOpen(window, now));

    /// <returns>Null if the time zone is unknown.</returns>
    public static TimeZoneInfo? FindTimeZone(string? name) =>
        name is null ? TimeZoneInfo.Utc
        : TimeZoneInfo.TryFindSystemTimeZoneById(name, out var zone) ? zone
        : null;

    private static bool IsOpen(RollingWindow window, DateTimeOffset now)
    {
        if (
            ParseTime(window.From) is not { } from
            || ParseTime(window.To) is not { } to
            || FindTimeZone(window.TimeZone) is not { } zone
        )
            return false;
        var local = TimeZoneInfo.ConvertTime(now, zone);
        var time = TimeOnly.FromTimeSpan(local.TimeOfDay);
        if (from < to)
            return from <= time && time < to && IncludesDay(window, local.DayOfWeek);
        // After midnight, the window still belongs to the previous day.
        return time >= from
            ? IncludesDay(window, local.DayOfWeek)
            : time < to && IncludesDay(window, local.AddDays(-1).DayOfWeek);
    }

    private static bool IncludesDay(RollingWindow window, DayOfWeek day) =>
        window.Days.Count == 0 || window.Days.Contains((Weekday)day);

    private static TimeOnly? ParseTime(string text) =>
        TimeOnly.TryParseExact(text, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var time)
            ? time
            : null;
}
