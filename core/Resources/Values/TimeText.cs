namespace GitOpsKafka.Core.Resources.Values;

/// <summary>Parses timestamps independently of the machine. A time without a zone is in UTC. Pure.</summary>
public static class TimeText
{
    private const DateTimeStyles Style = DateTimeStyles.AssumeUniversal;

    /// <returns>Null if the text is null or not a time.</returns>
    public static DateTimeOffset? TryParse(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, Style, out var time) ? time : null;

    /// <returns>Null if the text is null or has none of the formats.</returns>
    public static DateTimeOffset? TryParseExact(string? text, params string[] formats) =>
        DateTimeOffset.TryParseExact(text, formats, CultureInfo.InvariantCulture, Style, out var time) ? time : null;
}
