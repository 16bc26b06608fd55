using System.Collections.Immutable;

namespace GitOpsKafka.Platform.Observation;

/// <summary>The configuration that the running brokers of a cluster use. Immutable.</summary>
/// <param name="ClusterId">The Kafka cluster id of the cluster that responded.</param>
/// <param name="Brokers">The settings by broker id. Brokers that are down are omitted.</param>
public sealed record ClusterSettingsView(
    string ClusterId,
    ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>> Brokers
);
