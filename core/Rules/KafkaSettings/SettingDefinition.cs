namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>Kafka's definition of one setting in one or more release lines. Immutable.</summary>
/// <param name="Minors">The release lines that have exactly this definition, such as 3.9, 4.2 and 4.3.</param>
/// <param name="Min">The minimum value, inclusive, or null if Kafka sets none.</param>
/// <param name="Max">The maximum value, inclusive, or null if Kafka sets none.</param>
/// <param name="Values">The allowed values. Empty if any value is allowed.</param>
/// <param name="IgnoresCase">Whether values are case-insensitive.</param>
/// <param name="NotEmpty">Whether Kafka rejects an empty string or list.</param>
/// <param name="NoDuplicates">Whether Kafka rejects a list with duplicate entries.</param>
/// <param name="Update">The update mode of a broker setting. Null for topic settings, which are all dynamic.</param>
/// <param name="BrokerName">The broker setting that provides the default of a topic setting.</param>
/// <param name="RemovedIn">The release that removed the setting, if Kafka documents it.</param>
/// <param name="Default">The default as text, or null if there is none or it is not a constant.</param>
public sealed record SettingDefinition(
    SettingScope Scope,
    string Name,
    ImmutableArray<string> Minors,
    SettingType Type,
    decimal? Min,
    decimal? Max,
    ImmutableArray<string> Values,
    bool IgnoresCase,
    bool NotEmpty,
    bool NoDuplicates,
    SettingUpdate? Update,
    string? BrokerName,
    string? RemovedIn,
    string? Default
)
{
    /// <summary>Whether GitOpsKafka generates the setting. Always false for topic settings.</summary>
    public bool IsManaged { get; } = Scope == SettingScope.Broker && ManagedSettings.IsManaged(Name);
}

public enum SettingScope
{
    Broker,
    Topic,
}

/// <summary>
/// The value types of Kafka's ConfigDef. Source:
/// https://kafka.apache.org/40/javadoc/org/apache/kafka/common/config/ConfigDef.Type.html.
/// </summary>
public enum SettingType
{
    Boolean,
    String,
    Int,
    Short,
    Long,
    Double,
    List,
    Class,
    Password,
}

/// <summary>
/// The update mode of a broker setting. Source: https://kafka.apache.org/documentation/#dynamicbrokerconfigs.
/// </summary>
public enum SettingUpdate
{
    /// <summary>A change requires a restart.</summary>
    ReadOnly,

    /// <summary>The setting can be changed on one running broker.</summary>
    PerBroker,

    /// <summary>The setting can be changed on all running brokers, or on one.</summary>
    ClusterWide,
}
