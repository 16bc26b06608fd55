using Confluent.Kafka.Admin;

namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>The effective value of one setting in a DescribeConfigs response. Immutable.</summary>
/// <param name="Value">Null for a sensitive setting.</param>
/// <param name="Source">The level at which the value is set.</param>
/// <param name="Synonyms">
/// All values of the setting in order of precedence; empty if synonyms were not requested.
/// </param>
internal sealed record SettingResponse(
    string Name,
    string? Value,
    ConfigSource Source,
    ImmutableArray<SettingSynonym> Synonyms
);
