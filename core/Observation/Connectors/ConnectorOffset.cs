namespace GitOpsKafka.Core.Observation.Connectors;

/// <summary>A position that a connector has stored. The connector defines the fields of both parts. Immutable.</summary>
public sealed record ConnectorOffset(JsonElement Partition, JsonElement Offset);
