namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Checks whether Kafka accepts a value for a setting. It parses values as Kafka's <c>ConfigDef.parseType</c> does:
/// https://github.com/apache/kafka/blob/4.2/clients/src/main/java/org/apache/kafka/common/config/ConfigDef.java.
/// </summary>
internal sealed class SettingCheck(SettingDefinition definition, FieldPath path, string text)
{
    // Java does not trim Unicode white space, such as the no-break space in a value that was copied from a web page.
    private readonly string _value = text.Trim(' ');

    /// <summary>Returns the problem with the value, or null if Kafka accepts it.</summary>
    public static Finding? Check(SettingDefinition definition, FieldPath path, string text) =>
        new SettingCheck(definition, path, text).Check();

    private Finding? Check() =>
        definition.Type switch
        {
            SettingType.Boolean when !IsBoolean(_value) => Unsupported(text, ["true", "false"]),
            SettingType.Int or SettingType.Short or SettingType.Long => CheckNumber(ParseInteger()),
            SettingType.Double => CheckNumber(ParseDouble(_value)),
            SettingType.List => CheckList(),
            SettingType.Boolean or SettingType.Class or SettingType.Password => null,
            _ => CheckText(),
        };

    private Finding? CheckNumber(decimal? number) =>
        number switch
        {
            null => Invalid(
                IsTooLarge
                    ? $"must be at most {definition.Max ?? MaxValueOf(definition.Type)}"
                    : $"must be {SettingUnits.Describe(definition)}"
            ),
            { } value
                when !definition.Values.IsEmpty
                    && !definition.Values.Contains(value.ToString(CultureInfo.InvariantCulture)) => Unsupported(
                text,
                definition.Values
            ),
            { } value when value < definition.Min && definition.Max is null => Invalid(
                $"must be at least {definition.Min}"
            ),
            { } value when value < definition.Min || value > definition.Max => Invalid(
                $"must be between {definition.Min} and {definition.Max}"
            ),
            _ => null,
        };

    private decimal? ParseInteger()
    {
        var max = MaxValueOf(definition.Type);
        var number = ConfigValue.ParseNumber(_value);
        return number >= -max - 1 && number <= max ? number : null;
    }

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
    private bool IsTooLarge => _value.Length > 0 && _value.All(char.IsAsciiDigit);

    private static decimal MaxValueOf(SettingType type) =>
        type switch
        {
            SettingType.Short => short.MaxValue,
            SettingType.Int => int.MaxValue,
            _ => long.MaxValue,
        };

    private Finding? CheckList()
    {
        if (_value.Length == 0)
            return definition.NotEmpty ? Finding.Required(path, "the list must not be empty") : null;
        var items = Array.ConvertAll(text.Split(','), item => item.Trim(' '));
        // The ConfigDef of Kafka 3.9 accepts an empty entry in a list of free names. KC-118 checks class lists.
        if (items.Contains("") && (definition.NoDuplicates || !definition.Values.IsEmpty))
            return Invalid("has an empty entry; remove the extra comma");
        if (
            !definition.Values.IsEmpty && items.FirstOrDefault(item => !definition.Values.Contains(item)) is { } unknown
        )
            return Unsupported(unknown, definition.Values);
        return
            definition.NoDuplicates
            && items.GroupBy(item => item, StringComparer.Ordinal).FirstOrDefault(group => group.Count() > 1)
                is { } duplicate
            ? Invalid($"{Print.Value(duplicate.Key)} is listed more than once")
            : null;
    }

    private Finding? CheckText()
    {
        if (_value.Length == 0 && definition.NotEmpty)
            return Finding.Required(path, "must not be empty");
        var comparer = definition.IgnoresCase ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        return definition.Values.IsEmpty || definition.Values.Contains(_value, comparer)
            ? null
            : Unsupported(text, definition.Values);
    }

    private static bool IsBoolean(string value) =>
        value.Equals("true", StringComparison.OrdinalIgnoreCase)
        || value.Equals("false", StringComparison.OrdinalIgnoreCase);

    private Finding Invalid(string detail) =>
        Finding.Invalid(path, SecretSettings.Print(definition.Name, text), detail);

    private Finding Unsupported(string found, IEnumerable<string> values) =>
        Finding.Unsupported(path, SecretSettings.Print(definition.Name, found), values);
}
