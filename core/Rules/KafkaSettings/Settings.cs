namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// Reads the settings of a cluster or topic as typed values. A value that cannot be parsed counts as not set, because
/// the type rules report it. Immutable.
/// </summary>
internal readonly struct Settings(IReadOnlyDictionary<string, ConfigValue> config)
{
    private static readonly FieldPath ConfigPath = FieldPath.Spec.Field("config");

    // A value is null if the JSON has null there, because rules may run before the structure is validated.
    public string? Text(string name) => config.TryGetValue(name, out var value) ? value?.Text : null;

    public long? Number(string name) => ConfigValue.ParseNumber(Text(name)?.Trim());

    public bool IsSet(string name) => Text(name) is not null;

    public bool IsTrue(string name) => HasValue(name, "true");

    public bool IsFalse(string name) => HasValue(name, "false");

    /// <summary>Returns the items of a list setting, or null if it is not set.</summary>
    public string[]? Items(string name) =>
        Text(name)?.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public static FieldPath Path(string name) => ConfigPath.Key(name);

    /// <summary>
    /// Returns whether the text contains a line break or any other character for which
    /// <see cref="char.IsControl(char)"/> is true.
    /// </summary>
    public static bool HasControlCharacter(string text) =>
        text.AsSpan().ContainsAnyInRange('\u0000', '\u001f') || text.AsSpan().ContainsAnyInRange('\u007f', '\u009f');

    private bool HasValue(string name, string expected) =>
        expected.Equals(Text(name)?.Trim(), StringComparison.OrdinalIgnoreCase);
}
