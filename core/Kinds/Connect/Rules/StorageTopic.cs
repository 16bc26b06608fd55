namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>An internal topic in which a group of Connect workers stores its state. Immutable.</summary>
/// <param name="Field">The <c>spec</c> field that sets the topic name.</param>
/// <param name="IsExplicit">False if the name is derived from the group ID.</param>
internal sealed record StorageTopic(string Field, string Name, bool IsExplicit)
{
    private const string ConfigField = "configStorageTopic";

    public FieldPath Path => FieldPath.Spec.Field(Field);

    public bool IsForConfig => Field == ConfigField;

    /// <summary>Returns the config, offset and status topics, in that order.</summary>
    public static ImmutableArray<StorageTopic> Of(KafkaConnectSpec spec, string group) =>
        [
            Of(ConfigField, spec.ConfigStorageTopic, $"{group}-configs"),
            Of("offsetStorageTopic", spec.OffsetStorageTopic, $"{group}-offsets"),
            Of("statusStorageTopic", spec.StatusStorageTopic, $"{group}-status"),
        ];

    private static StorageTopic Of(string field, string? name, string defaultName) =>
        new(field, name ?? defaultName, name is not null);
}
