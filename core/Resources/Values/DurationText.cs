using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Resources.Values;

/// <summary>
/// Parses the durations in manifests, such as <c>250ms</c>, <c>1h30m</c> or <c>7d</c>. They are the subset of
/// <see cref="GoDuration"/> that cannot overflow, so the pattern in a CRD is their only check. Thread-safe.
/// </summary>
public static partial class DurationText
{
    /// <summary>
    /// Matches a duration in both .NET and RE2. A field needs a minimum length to exclude empty text. The pattern
    /// avoids <c>\d</c>, which also matches non-ASCII digits.
    /// </summary>
    internal const string Pattern = "^([0-9]{1,5}d)?([0-9]{1,4}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?([0-9]{1,8}ms)?$";

    internal const string Hint = "must be a duration such as 250ms, 30s, 1h30m or 7d";

    /// <summary>Parses a duration from a manifest that has already been validated.</summary>
    /// <exception cref="FormatException">The text is not a valid duration.</exception>
    public static TimeSpan Parse(string text) =>
        TryParse(text) ?? throw new FormatException($"\"{text}\" is not a duration such as 1h30m");

    /// <returns>Null if the text is null or not a valid duration.</returns>
    public static TimeSpan? TryParse(string? text) =>
        text is not null && DurationRegex().IsMatch(text) ? GoDuration.TryParse(text) : null;

    [GeneratedRegex(Pattern, RegexOptions.ExplicitCapture)]
    private static partial Regex DurationRegex();
}
