using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Queries;

namespace GitOpsKafka.Ui;

/// <summary>Formats values for display. A null value is unknown and appears as a dash. Pure.</summary>
public static class Format
{
    public const string Unknown = "–";

    /// <summary>Formats a number with thousands separators: <c>12,345</c>.</summary>
    public static string Number(long? value) => value?.ToString("N0", CultureInfo.InvariantCulture) ?? Unknown;

    /// <summary>Formats a number with a noun whose plural ends in s: <c>1 topic</c>, <c>2 topics</c>.</summary>
    public static string Count(long value, string noun) => $"{Number(value)} {noun}{(value == 1 ? "" : "s")}";

    /// <summary>Formats a size in binary units: <c>1.5 GiB</c>.</summary>
    public static string Bytes(long? bytes) => bytes is { } known ? ByteSize.Format(known) : Unknown;

    /// <summary>
    /// Formats a percentage with up to three decimals. It rounds down, so that an outage never appears as 100%.
    /// </summary>
    public static string Percent(double? percent) =>
        percent is { } value && double.IsFinite(value)
            ? string.Create(CultureInfo.InvariantCulture, $"{Math.Floor((value * 1000) + 1e-6) / 1000:0.###}%")
            : Unknown;

    /// <summary>Formats a duration: <c>12ms</c>, <c>1.2s</c>, <c>3h12m</c>.</summary>
    public static string Duration(TimeSpan? span) =>
        span switch
        {
            null => Unknown,
            { Ticks: > 0, TotalSeconds: < 1 } brief => string.Create(
                CultureInfo.InvariantCulture,
                $"{brief.TotalMilliseconds:0.#}ms"
            ),
            _ => Durations.Format(span.Value),
        };

    /// <summary>Formats a number for an SVG attribute.</summary>
    public static string Coordinate(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    /// <summary>Returns the CSS class that sets the variables <c>--level</c> and <c>--level-soft</c>.</summary>
    public static string LevelClass(StatusLevel level) =>
        level switch
        {
            StatusLevel.Inactive => "is-inactive",
            StatusLevel.Success => "is-success",
            StatusLevel.Warning => "is-warning",
            StatusLevel.Error => "is-error",
            _ => "is-neutral",
        };
}
