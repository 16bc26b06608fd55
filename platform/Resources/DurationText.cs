using System.Text.RegularExpressions;

namespace GitOpsKafka.Platform.Resources;

/// <summary>Parses the durations in manifests, such as <c>1h30m</c>, <c>10m</c> or <c>45s</c>. Thread-safe.</summary>
public static partial class DurationText
{
    /// <summary>
    /// Matches a duration in both .NET and RE2. It also matches an empty string, so a field needs a minimum length of
    /// 2.
    /// </summary>
    internal const string Pattern = "^([0-9]{1,4}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$";

    internal const string Hint = "must be a duration such as 30s or 1h30m";

    /// <summary>Parses a duration from a manifest that has already been validated.</summary>
    /// <exception cref="FormatException">The text is not a valid duration.</exception>
    public static TimeSpan Parse(string text) =>
        TryParse(text) ?? throw new FormatException($"\"{text}\" is not a duration such as 1h30m");

    /// <summary>Parses a duration, or returns null if the text is not a valid duration.</summary>
    public static TimeSpan? TryParse(string text)
    {
        var match = DurationRegex().Match(text);
        return match.Success && text.Length > 0
            ? new TimeSpan(ValueOf(match, "h"), ValueOf(match, "m"), ValueOf(match, "s"))
            : null;
    }

    private static int ValueOf(Match match, string unit) =>
        match.Groups[unit] is { Success: true } group ? int.Parse(group.ValueSpan) : 0;

    // The pattern avoids \d, which also matches non-ASCII digits.
    [GeneratedRegex(
        "^(?:(?<h>[0-9]{1,4})h)?(?:(?<m>[0-9]{1,6})m)?(?:(?<s>[0-9]{1,8})s)?$",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex DurationRegex();
}
