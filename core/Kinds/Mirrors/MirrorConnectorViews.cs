namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>The connectors of a KafkaConnect that runs a mirror, by name. Immutable.</summary>
public sealed record MirrorConnectorViews(ImmutableSortedDictionary<string, ConnectorView> ByName);
