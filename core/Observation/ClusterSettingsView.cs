namespace GitOpsKafka.Core.Observation;

/// <summary>The configuration that the running brokers of a cluster use. Immutable.</summary>
/// <param name="ClusterId">The Kafka cluster id of the cluster that responded.</param>
/// <param name="Brokers">The settings by broker id. Brokers that are down are omitted.</param>
public sealed record ClusterSettingsView(
    string ClusterId,
    ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, BrokerSetting>> Brokers
)
{
    public bool Equals(ClusterSettingsView? other) =>
        ClusterId == other?.ClusterId && ViewEquality.AreEqual(Brokers, other.Brokers);

    public override int GetHashCode() => HashCode.Combine(ClusterId, Brokers.Count);
}
