namespace GitOpsKafka.Core.Rules;

/// <summary>Formats values as the API server does in field errors, so that our errors look the same.</summary>
public static class Print
{
    /// <summary>The placeholder for a value that may be a secret.</summary>
    public const string Redacted = "\"<redacted>\"";

    // An admission response must stay small, regardless of the object's content.
    private const int MaxTextLength = 128;

    public static string Value(int value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Quotes a string as Go's <c>%q</c> does: https://pkg.go.dev/strconv#Quote. Text beyond 128 characters is
    /// truncated.
    /// </summary>
    public static string Value(string value)
    {
        var text = new StringBuilder("\"");
        foreach (var rune in value.EnumerateRunes())
        {
            if (text.Length > MaxTextLength)
                return text.Append("…\"").ToString();
            Append(text, rune);
        }

        return text.Append('"').ToString();
    }

    /// <summary>
    /// Formats an enum value as it is written in manifests, without quotes, such as <c>FULL_TRANSITIVE</c>.
    /// </summary>
    public static string EnumValue<T>(T value)
        where T : struct, Enum => JsonSerializer.SerializeToElement(value, ResourceJson.Options).ToString();

    public static string Supported(IEnumerable<string> values) =>
        "supported values: " + string.Join(", ", values.Select(Value));

    /// <summary>
    /// Formats a duration in the largest unit that divides it evenly, such as 7d, 36h, 90m, 5s or 20ms.
    /// </summary>
    public static string Duration(long milliseconds) =>
        milliseconds switch
        {
            < 1000 => $"{milliseconds}ms",
            _ when milliseconds % 86_400_000 == 0 => $"{milliseconds / 86_400_000}d",
            _ when milliseconds % 3_600_000 == 0 => $"{milliseconds / 3_600_000}h",
            _ when milliseconds % 60_000 == 0 => $"{milliseconds / 60_000}m",
            _ when milliseconds % 1000 == 0 => $"{milliseconds / 1000}s",
            _ => $"{milliseconds}ms",
        };

    /// <summary>Formats a size in the largest unit that divides it evenly, such as 2Gi, 512Mi or 1500.</summary>
    public static string Bytes(long bytes) =>
        bytes switch
        {
            < 1024 => Value((int)bytes),
            _ when bytes % (1L << 30) == 0 => $"{bytes >> 30}Gi",
            _ when bytes % (1L << 20) == 0 => $"{bytes >> 20}Mi",
            _ when bytes % (1L << 10) == 0 => $"{bytes >> 10}Ki",
            _ => bytes.ToString(CultureInfo.InvariantCulture),
        };

    /// <summary>
    /// Formats a count with a singular or plural noun, such as "1 broker", "3 brokers" or "2 RestProxies".
    /// </summary>
    public static string Count(int count, string noun) =>
        $"{count} {(count == 1 ? noun : noun.EndsWith('y') ? $"{noun[..^1]}ies" : $"{noun}s")}";

    /// <summary>Returns the text, or its beginning and an ellipsis. It does not split a surrogate pair.</summary>
    /// <param name="maxLength">The number of characters to keep, without the ellipsis.</param>
    public static string Truncate(string text, int maxLength)
    {
        if (text.Length <= maxLength)
            return text;
        var length = char.IsHighSurrogate(text[maxLength - 1]) ? maxLength - 1 : maxLength;
        return string.Concat(text.AsSpan(0, length), "…");
    }

    /// <summary>Lists at most <paramref name="max"/> items and counts the rest, as in <c>a, b and 3 more</c>.</summary>
    public static string List<T>(IEnumerable<T> items, int max)
    {
        var all = items.ToList();
        var listed = string.Join(", ", all.Take(max));
        return all.Count > max ? $"{listed} and {all.Count - max} more" : listed;
    }

    /// <summary>Lists at most <paramref name="max"/> clauses and counts the rest, as in <c>a; b; and 3 more</c>.</summary>
    public static string Clauses<T>(IReadOnlyCollection<T> items, int max) =>
        string.Join("; ", items.Take(max)) + (items.Count > max ? $"; and {items.Count - max} more" : "");

    private static void Append(StringBuilder text, Rune rune) =>
        _ = rune.Value switch
        {
            '"' => text.Append("\\\""),
            '\\' => text.Append(@"\\"),
            '\a' => text.Append("\\a"),
            '\b' => text.Append("\\b"),
            '\f' => text.Append("\\f"),
            '\n' => text.Append("\\n"),
            '\r' => text.Append("\\r"),
            '\t' => text.Append("\\t"),
            '\v' => text.Append("\\v"),
            < 0x20 or 0x7f => text.Append("\\x").Append(rune.Value.ToString("x2", CultureInfo.InvariantCulture)),
            _ when IsPrintable(rune) => text.Append(rune),
            <= 0xffff => text.Append("\\u").Append(rune.Value.ToString("x4", CultureInfo.InvariantCulture)),
            _ => text.Append("\\U").Append(rune.Value.ToString("x8", CultureInfo.InvariantCulture)),
        };

    /// <summary>
    /// Returns true for letters, combining marks, numbers, punctuation, symbols and the ASCII space:
    /// https://pkg.go.dev/unicode#IsPrint.
    /// </summary>
    private static bool IsPrintable(Rune rune) =>
        rune.Value == ' '
        || Rune.GetUnicodeCategory(rune)
            is not (
                UnicodeCategory.Control
                or UnicodeCategory.Format
                or UnicodeCategory.Surrogate
                or UnicodeCategory.PrivateUse
                or UnicodeCategory.OtherNotAssigned
                or UnicodeCategory.SpaceSeparator
                or UnicodeCategory.LineSeparator
                or UnicodeCategory.ParagraphSeparator
            );
}
