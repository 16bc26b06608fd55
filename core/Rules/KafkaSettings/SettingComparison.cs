namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Compares the effective settings before and after a change. A missing value is unknown. Immutable.</summary>
internal sealed record SettingComparison(
    IReadOnlyDictionary<string, string> Before,
    IReadOnlyDictionary<string, string> After
)
{
    /// <summary>The keys whose values differ, in ordinal order.</summary>
    public IEnumerable<string> ChangedKeys =>
        Before.Keys.Union(After.Keys, StringComparer.Ordinal).Where(IsChanged).Order(StringComparer.Ordinal);

    /// <summary>Returns the values of <c>spec.config</c> as text.</summary>
    public static Dictionary<string, string> ConfigOf(IReadOnlyDictionary<string, ConfigValue> config) =>
        config.ToDictionary(entry => entry.Key, entry => entry.Value.Text, StringComparer.Ordinal);

    /// <returns>Null if the value is unknown or not a number.</returns>
    public static decimal? Number(IReadOnlyDictionary<string, string> config, string key) =>
        decimal.TryParse(config.GetValueOrDefault(key), NumberStyles.Float, CultureInfo.InvariantCulture, out var value)
            ? value
            : null;

    /// <returns>Null if the value is unknown. Kafka treats a negative number as no limit.</returns>
    public static decimal? Limit(IReadOnlyDictionary<string, string> config, string key)
    {
        var number = Number(config, key);
        return number < 0 ? long.MaxValue : number;
    }

    /// <summary>Returns whether the setting has the value, ignoring case and surrounding spaces.</summary>
    public static bool Has(IReadOnlyDictionary<string, string> config, string key, string value) =>
        value.Equals(config.GetValueOrDefault(key)?.Trim(), StringComparison.OrdinalIgnoreCase);

    /// <returns>Null if the value is unknown.</returns>
    public static string[]? Items(IReadOnlyDictionary<string, string> config, string key) =>
        config
            .GetValueOrDefault(key)
            ?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public bool IsChanged(string key) => Before.GetValueOrDefault(key) != After.GetValueOrDefault(key);

    public bool IsLowered(string key) => Limit(After, key) < Limit(Before, key);

    public bool IsRaised(string key) => Limit(After, key) > Limit(Before, key);

    /// <summary>Returns whether the setting gets a value that it did not have.</summary>
    public bool Becomes(string key, string value) => Has(After, key, value) && !Has(Before, key, value);

    /// <summary>Returns whether an item is removed from a list that is known before and after the change.</summary>
    public bool LosesItem(string key) =>
        Items(Before, key) is { } before
        && Items(After, key) is { } after
        && before.Except(after, StringComparer.OrdinalIgnoreCase).Any();

    /// <summary>Returns text such as <c>retention.ms 7d → 1h</c>. The values must not be secrets.</summary>
    public string Describe(string key) => $"{key} {Format(Before, key)} → {Format(After, key)}";

    private static string Format(IReadOnlyDictionary<string, string> config, string key)
    {
        if (!config.TryGetValue(key, out var text))
            return "default";
        return Limit(config, key) switch
        {
            >= long.MaxValue when !key.EndsWith(".level", StringComparison.Ordinal) => "unlimited",
            { } limit when key.EndsWith(".ms", StringComparison.Ordinal) => Print.Duration((long)limit),
            { } limit when key.EndsWith(".bytes", StringComparison.Ordinal) => Print.Bytes((long)limit),
            _ when bool.TryParse(text, out _) => text.ToLowerInvariant(),
            _ => text.Length == 0 ? "none" : text,
        };
    }
}
