namespace GitOpsKafka.Core.Observation;

/// <summary>
/// The feature levels that a cluster uses, and those that its brokers support. Immutable. Source: KIP-584 and KIP-1022.
/// </summary>
/// <param name="Finalized">
/// The level of each feature in use, such as <c>metadata.version</c>. A missing feature has level 0. Empty with
/// ZooKeeper.
/// </param>
/// <param name="Supported">
/// The supported levels of all live brokers, by id. What dedicated controllers support becomes apparent only when a
/// level is raised. Kafka reports features whose lowest level is 0 only since 3.9.
/// </param>
public sealed record FeaturesView(
    ImmutableSortedDictionary<string, int> Finalized,
    ImmutableSortedDictionary<int, Observed<ImmutableSortedDictionary<string, FeatureLevels>>> Supported
)
{
    /// <summary>
    /// Returns the highest level that a broker supports: 0 if it lacks the feature, null if it did not respond.
    /// </summary>
    public int? HighestLevel(int broker, string feature) =>
        Supported.GetValueOrDefault(broker) is Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known known
            ? known.Value.GetValueOrDefault(feature)?.Highest ?? 0
            : null;
}
