namespace GitOpsKafka.Core.Sla;

/// <summary>Formats service level figures for the status, messages and user interfaces. Pure.</summary>
public static class SlaText
{
    /// <summary>Converts a fraction to a percentage. It rounds down, so that only a perfect result is 100.</summary>
    public static double ToPercent(double fraction, int decimals) =>
        (double)Math.Round((decimal)fraction * 100, decimals, MidpointRounding.ToNegativeInfinity);

    /// <summary>Returns text such as <c>99.982%</c> for a fraction.</summary>
    public static string Percent(double fraction, int decimals = 3) =>
        ToPercent(fraction, decimals).ToString("0.####", CultureInfo.InvariantCulture) + "%";

    /// <summary>Returns text such as <c>12ms</c>, rounded up to whole milliseconds.</summary>
    public static string Latency(TimeSpan latency) => $"{(long)Math.Ceiling(latency.TotalMilliseconds)}ms";

    /// <summary>Returns a period in its largest whole unit, such as <c>90s</c>, <c>5m</c> or <c>30d</c>.</summary>
    public static string Period(TimeSpan period)
    {
        var seconds = (long)period.TotalSeconds;
        return seconds > 0 ? Print.Duration(seconds * 1000) : $"{seconds}s";
    }

    /// <summary>Returns <c>availability</c> or <c>latency</c>.</summary>
    public static string Name(Indicator indicator) => indicator == Indicator.Availability ? "availability" : "latency";
}
