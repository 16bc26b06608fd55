namespace GitOpsKafka.Core.Policies;

/// <summary>Compares the values of fields and of topic configuration with a <see cref="ValueRange"/>. Pure.</summary>
internal static class PolicyValues
{
    /// <summary>The keys for which Kafka treats a negative value as no limit.</summary>
    private static readonly string[] CanBeUnlimited =
    [
        "retention.ms",
        "retention.bytes",
        "local.retention.ms",
        "local.retention.bytes",
    ];

    /// <summary>Returns what a value must be, such as <c>at most 30d</c>, or null if the range allows it.</summary>
    public static string? FindRequirement(ValueRange range, string key, string value)
    {
        if (range.Values is { } values && !values.Any(allowed => AreEqual(key, allowed?.Text, value)))
            return $"one of {string.Join(", ", values.Select(allowed => Print.Value(allowed?.Text ?? "")))}";

        // The rules for the type of a key report a value that is no number.
        var number = Parse(key, value);
        if (number < Parse(key, range.Min?.Text))
            return $"at least {range.Min}";
        return number > Parse(key, range.Max?.Text) ? $"at most {range.Max}" : null;
    }

    /// <summary>Parses a number that may have the unit of its key. No limit is the highest number.</summary>
    /// <returns>Null if the text is no such number.</returns>
    public static decimal? Parse(string key, string? text)
    {
        if (decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
            return number < 0 && CanBeUnlimited.Contains(key) ? decimal.MaxValue : number;
        if (string.IsNullOrEmpty(text))
            return null;
        if (key.EndsWith(".ms", StringComparison.Ordinal))
            return (decimal?)DurationText.TryParse(text)?.TotalMilliseconds;
        return key.EndsWith(".bytes", StringComparison.Ordinal) ? ParseBytes(text) : null;
    }

    /// <returns>Null unless the text is a Kubernetes quantity that is not negative.</returns>
    public static decimal? ParseBytes(string? text) =>
        Quantity.TryParse(text, out var bytes) && bytes.Value >= 0 ? bytes.Value : null;

    /// <summary>Kafka ignores the case of booleans, and the order and the spaces in a list.</summary>
    private static bool AreEqual(string key, string? allowed, string value) =>
        Parse(key, allowed) is { } number ? number == Parse(key, value) : ItemsOf(allowed).SetEquals(ItemsOf(value));

    private static HashSet<string> ItemsOf(string? text) =>
        new(
            (text ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries),
            StringComparer.OrdinalIgnoreCase
        );
}
