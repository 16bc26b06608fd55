using Confluent.Kafka.Admin;

namespace GitOpsKafka.Clients.Kafka.Protocol.Configs;

/// <summary>The value of a setting at one configuration level. Immutable.</summary>
/// <param name="Name">
/// The name at that level. For example, <c>log.retention.hours</c> is a synonym of <c>log.retention.ms</c>.
/// </param>
/// <param name="Value">Null for a sensitive setting.</param>
internal sealed record SettingSynonym(string Name, string? Value, ConfigSource Source);
