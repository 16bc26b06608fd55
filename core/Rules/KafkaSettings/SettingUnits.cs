namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Derives the unit of a numeric setting from the suffix of its name.</summary>
internal static class SettingUnits
{
    private static readonly (string Ending, string Unit)[] Units =
    [
        (".ms", "milliseconds"),
        (".bytes", "bytes"),
        (".hours", "hours"),
        (".minutes", "minutes"),
        (".seconds", "seconds"),
    ];

    /// <summary>
    /// Describes the expected value, such as "a number of milliseconds", "a whole number" or "a number".
    /// </summary>
    public static string Describe(SettingDefinition definition) =>
        definition.Type == SettingType.Double ? "a number"
        : Array.Find(Units, unit => definition.Name.EndsWith(unit.Ending, StringComparison.Ordinal))
            is { Unit: { } unit }
            ? $"a number of {unit}"
        : "a whole number";
}
