using GitOpsKafka.Queries.Charts;

namespace GitOpsKafka.Ui.Charts;

/// <summary>Formats the values of charts, and describes a chart in words. Pure.</summary>
public static class ChartText
{
    public static string Value(double? value, ChartUnit unit)
    {
        if (value is not { } known)
            return "no data";
        return unit switch
        {
            ChartUnit.Percent => Format.Percent(known),
            ChartUnit.Milliseconds => known == 0 ? "0ms" : Format.Duration(TimeSpan.FromMilliseconds(known)),
            ChartUnit.Seconds => Format.Duration(TimeSpan.FromSeconds(known)),
            _ => Format.Number((long)known),
        };
    }

    /// <summary>Like <see cref="Value"/>, but abbreviates large counts so that they fit beside an axis.</summary>
    public static string AxisValue(double value, ChartUnit unit) =>
        (unit, value) switch
        {
            (ChartUnit.Records, >= 1e9) => string.Create(CultureInfo.InvariantCulture, $"{value / 1e9:0.#}G"),
            (ChartUnit.Records, >= 1e6) => string.Create(CultureInfo.InvariantCulture, $"{value / 1e6:0.#}M"),
            (ChartUnit.Records, >= 1e4) => string.Create(CultureInfo.InvariantCulture, $"{value / 1e3:0.#}k"),
            _ => Value(value, unit),
        };

    /// <summary>Formats a time in UTC, with the precision that distinguishes times that are one step apart.</summary>
    public static string Time(DateTimeOffset time, TimeSpan step, bool withDate)
    {
        var format = step < TimeSpan.FromMinutes(1) ? "HH:mm:ss" : "HH:mm";
        if (withDate)
            format = step >= TimeSpan.FromDays(1) ? "MMM d" : $"MMM d {format}";
        return time.UtcDateTime.ToString(format, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the text alternative of a chart: the range of its main series and the extent of gaps.</summary>
    public static string Describe(TimeChart chart)
    {
        var series = chart.Series[0];
        var name = chart.Series.Length > 1 ? $"{chart.Title} ({series.Name})" : chart.Title;
        var known = series.Values.OfType<double>().ToList();
        if (known.Count == 0)
            return $"{name}: no data in this period.";
        var gaps = series.Values.Length - known.Count;
        return $"{name}: latest {Value(known[^1], chart.Unit)}, lowest {Value(known.Min(), chart.Unit)}, "
            + $"highest {Value(known.Max(), chart.Unit)}."
            + (gaps > 0 ? $" No data for {gaps} of {series.Values.Length} intervals." : "");
    }
}
