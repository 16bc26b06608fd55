using System.Collections.Immutable;
using GitOpsKafka.Platform.Observation;

namespace GitOpsKafka.Platform.Kinds.Mirrors;

/// <summary>The connectors of a KafkaConnect that runs a mirror, by name. Immutable.</summary>
public sealed record MirrorConnectorViews(ImmutableSortedDictionary<string, ConnectorView> ByName);
