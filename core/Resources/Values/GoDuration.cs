using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// Parses and formats durations, such as <c>30s</c>, <c>1h30m</c> or <c>7d</c>.
/// This is the format of kubectl and Flux (https://pkg.go.dev/time#ParseDuration), with the additional unit <c>d</c>
/// and without a sign. Thread-safe.
/// </summary>
public static partial class GoDuration
{
    /// <summary>Describes the format in error messages.</summary>
    public const string Hint = "expected a duration such as 30s, 5m, 1h30m or 7d";

    /// <summary>The units, from the largest to the smallest.</summary>
    private static readonly (string Name, long Ticks)[] Units =
    [
        ("d", TimeSpan.TicksPerDay),
        ("h", TimeSpan.TicksPerHour),
        ("m", TimeSpan.TicksPerMinute),
        ("s", TimeSpan.TicksPerSecond),
        ("ms", TimeSpan.TicksPerMillisecond),
        ("us", TimeSpan.TicksPerMicrosecond),
    ];

    /// <returns>Null if the text is not a duration, or if it is too long for a <see cref="TimeSpan"/>.</returns>
    public static TimeSpan? TryParse(string text)
    {
        if (text == "0")
            return TimeSpan.Zero;
        var match = DurationRegex().Match(text);
        if (!match.Success)
            return null;
        double ticks = 0;
        foreach (var (amount, unit) in match.Groups["amount"].Captures.Zip(match.Groups["unit"].Captures))
        {
            var ticksPerUnit = Units.First(known => known.Name == unit.Value).Ticks;
            ticks += double.Parse(amount.ValueSpan, CultureInfo.InvariantCulture) * ticksPerUnit;
        }

        return ticks < long.MaxValue ? TimeSpan.FromTicks((long)Math.Round(ticks)) : null;
    }

    /// <summary>Parses a duration like <see cref="TryParse"/>, and also accepts the form <c>00:00:30</c>.</summary>
    public static TimeSpan? TryParseSetting(string text)
    {
        // TimeSpan reads a number without a colon as days, which the user is unlikely to mean.
        if (text.Contains(':', StringComparison.Ordinal))
            return TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var duration) ? duration : null;
        return TryParse(text);
    }

    /// <summary>Formats a duration to the microsecond, and omits the units that are zero.</summary>
    public static string Format(TimeSpan duration)
    {
        var text = new StringBuilder();
        var remaining = duration.Ticks;
        foreach (var (name, ticks) in Units)
        {
            var amount = Math.Abs(remaining / ticks);
            remaining %= ticks;
            if (amount > 0)
                text.Append(CultureInfo.InvariantCulture, $"{amount}{name}");
        }

        if (text.Length == 0)
            return "0s";
        return duration < TimeSpan.Zero ? $"-{text}" : text.ToString();
    }

    [GeneratedRegex(@"^((?<amount>[0-9]+(\.[0-9]*)?|\.[0-9]+)(?<unit>us|ms|s|m|h|d))+\z", RegexOptions.ExplicitCapture)]
    private static partial Regex DurationRegex();
}
