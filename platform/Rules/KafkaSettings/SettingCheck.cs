using System.Globalization;

namespace GitOpsKafka.Platform.Rules.KafkaSettings;

/// <summary>
/// Checks whether Kafka accepts a value for a setting. It parses values as Kafka's <c>ConfigDef.parseType</c> does:
/// https://github.com/apache/kafka/blob/4.2/clients/src/main/java/org/apache/kafka/common/config/ConfigDef.java.
/// </summary>
internal static class SettingCheck
{
    /// <summary>Returns the problem with the value, or null if Kafka accepts it.</summary>
    public static Finding? Check(SettingDefinition definition, FieldPath path, string text)
    {
        // Java does not trim Unicode white space, such as the no-break space in a value that was copied from a web
        // page.
        var value = text.Trim(' ');
        return definition.Type switch
        {
            SettingType.Boolean when !IsBoolean(value) => Unsupported(definition, path, text, ["true", "false"]),
            SettingType.Int => CheckNumber(
                definition,
                path,
                text,
                int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : null
            ),
            SettingType.Short => CheckNumber(
                definition,
                path,
                text,
                short.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : null
            ),
            SettingType.Long => CheckNumber(
                definition,
                path,
                text,
                long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
                    ? number
                    : null
            ),
            SettingType.Double => CheckNumber(definition, path, text, ParseDouble(value)),
            SettingType.List => CheckList(definition, path, text),
            SettingType.Boolean or SettingType.Class or SettingType.Password => null,
            _ => CheckText(definition, path, text),
        };
    }

    private static Finding? CheckNumber(SettingDefinition definition, FieldPath path, string text, decimal? number) =>
        number switch
        {
            null => Invalid(
                definition,
                path,
                text,
                IsTooLarge(text)
                    ? $"must be at most {definition.Max ?? MaxValueOf(definition.Type)}"
                    : $"must be {SettingUnits.Describe(definition)}"
            ),
            { } value
                when !definition.Values.IsEmpty
                    && !definition.Values.Contains(value.ToString(CultureInfo.InvariantCulture)) => Unsupported(
                definition,
                path,
                text,
                definition.Values
            ),
            { } value when value < definition.Min && definition.Max is null => Invalid(
                definition,
                path,
                text,
                $"must be at least {definition.Min}"
            ),
            { } value when value < definition.Min || value > definition.Max => Invalid(
                definition,
                path,
                text,
                $"must be between {definition.Min} and {definition.Max}"
            ),
            _ => null,
        };

    /// <summary>
    /// Parses a double and clamps it to the range of a decimal. Kafka's default for
    /// <c>log.cleaner.io.max.bytes.per.second</c> is the largest double, which a decimal cannot hold.
    /// </summary>
    private static decimal? ParseDouble(string value)
    {
        const NumberStyles Style =
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        // .NET also parses "infinity" in any case and with white space around it.
        var isJavaSyntax = value.TrimStart('+', '-') == "Infinity" || value.Any(char.IsAsciiDigit);
        if (!isJavaSyntax || !double.TryParse(value, Style, CultureInfo.InvariantCulture, out var number))
            return null;
        // A cast would round to 15 digits, which could move a value that is just outside a limit onto the limit.
        var digits = Math.Clamp(number, -1e28, 1e28).ToString("R", CultureInfo.InvariantCulture);
        return decimal.Parse(digits, NumberStyles.Float, CultureInfo.InvariantCulture);
    }

    /// <summary>
    /// Returns whether a value that failed to parse consists only of digits, which means that it overflowed.
    /// </summary>
    private static bool IsTooLarge(string text) =>
        text.Trim(' ') is { Length: > 0 } digits && digits.All(char.IsAsciiDigit);

    private static decimal MaxValueOf(SettingType type) =>
        type switch
        {
            SettingType.Short => short.MaxValue,
            SettingType.Int => int.MaxValue,
            _ => long.MaxValue,
        };

    private static Finding? CheckList(SettingDefinition definition, FieldPath path, string text)
    {
        if (text.Trim(' ').Length == 0)
            return definition.NotEmpty ? Finding.Required(path, "the list must not be empty") : null;
        var items = Array.ConvertAll(text.Split(','), item => item.Trim(' '));
        // The ConfigDef of Kafka 3.9 accepts an empty entry in a list of free names. KC-118 checks class lists.
        if (items.Contains("") && (definition.NoDuplicates || !definition.Values.IsEmpty))
            return Invalid(definition, path, text, "has an empty entry; remove the extra comma");
        if (
            !definition.Values.IsEmpty && items.FirstOrDefault(item => !definition.Values.Contains(item)) is { } unknown
        )
            return Unsupported(definition, path, unknown, definition.Values);
        return
            definition.NoDuplicates
            && items.GroupBy(item => item, StringComparer.Ordinal).FirstOrDefault(group => group.Count() > 1)
                is { } duplicate
            ? Invalid(definition, path, text, $"{Print.Value(duplicate.Key)} is listed more than once")
            : null;
    }

    private static Finding? CheckText(SettingDefinition definition, FieldPath path, string text)
    {
        var value = text.Trim(' ');
        if (value.Length == 0 && definition.NotEmpty)
            return Finding.Required(path, "must not be empty");
        var comparer = definition.IgnoresCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        return definition.Values.IsEmpty || definition.Values.Contains(value, comparer)
            ? null
            : Unsupported(definition, path, text, definition.Values);
    }

    private static bool IsBoolean(string value) =>
        value.Equals("true", StringComparison.OrdinalIgnoreCase)
        || value.Equals("false", StringComparison.OrdinalIgnoreCase);

    private static Finding Invalid(SettingDefinition definition, FieldPath path, string text, string detail) =>
        Finding.Invalid(path, SecretSettings.Print(definition.Name, text), detail);

    private static Finding Unsupported(
        SettingDefinition definition,
        FieldPath path,
        string text,
        IEnumerable<string> values
    ) => Finding.Unsupported(path, SecretSettings.Print(definition.Name, text), values);
}
