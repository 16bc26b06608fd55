using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>One setting of a cluster, classified for the cluster's Kafka version. Immutable.</summary>
/// <param name="Definition">Kafka's definition of the setting, if this version has it.</param>
/// <param name="RemovedDefinition">Kafka's last definition of the setting, if it was removed.</param>
internal readonly record struct ClassifiedSetting(
    string Name,
    string Text,
    SettingClass Class,
    SettingDefinition? Definition = null,
    SettingDefinition? RemovedDefinition = null
)
{
    /// <summary>
    /// The path of the setting. Control characters are shown as <c>?</c>, because paths are written to logs and
    /// terminals.
    /// </summary>
    public FieldPath Path =>
        Settings.Path(
            Class == SettingClass.HasControlCharacters
                ? string.Concat(Name.Select(c => char.IsControl(c) ? '?' : c))
                : Name
        );

    public static ClassifiedSetting Classify(KafkaVersion version, string name, string text)
    {
        if (Settings.HasControlCharacter(name) || Settings.HasControlCharacter(text))
            return new ClassifiedSetting(name, text, SettingClass.HasControlCharacters);
        if (SettingTable.Find(SettingScope.Broker, version, name) is { } definition)
            return new ClassifiedSetting(
                name,
                text,
                definition.IsManaged ? SettingClass.Managed : SettingClass.Known,
                definition
            );
        if (SettingTable.FindRemoved(SettingScope.Broker, version, name) is { } removed)
            return new ClassifiedSetting(name, text, SettingClass.Removed, RemovedDefinition: removed);
        return new ClassifiedSetting(
            name,
            text,
            ManagedSettings.IsManaged(name) ? SettingClass.Managed : SettingClass.Unknown
        );
    }
}

internal enum SettingClass
{
    Known,
    Unknown,
    Managed,
    Removed,
    HasControlCharacters,
}
