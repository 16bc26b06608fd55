using System.Globalization;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Platform.Resources;

/// <summary>Parses durations that can have days, such as <c>30d</c>, <c>1d12h</c> or <c>45s</c>. Thread-safe.</summary>
internal static partial class LongDuration
{
    /// <summary>
    /// Matches a duration in both .NET and RE2. A field needs a minimum length to exclude empty text.
    /// </summary>
    public const string Pattern = "^([0-9]{1,5}d)?([0-9]{1,4}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?$";

    public const string Hint = "must be a duration such as 30s, 12h or 30d";

    /// <returns>Null if the text is null or not a valid duration.</returns>
    public static TimeSpan? TryParse(string? text)
    {
        if (string.IsNullOrEmpty(text) || Duration().Match(text) is not { Success: true } match)
            return null;
        return new TimeSpan(ValueOf(match, 1), ValueOf(match, 2), ValueOf(match, 3), ValueOf(match, 4));
    }

    private static int ValueOf(Match match, int index) =>
        match.Groups[index] is { Success: true } group
            ? int.Parse(group.ValueSpan[..^1], CultureInfo.InvariantCulture)
            : 0;

    [GeneratedRegex(Pattern)]
    private static partial Regex Duration();
}
