using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Decides whether the feature levels of a cluster can be raised now. Raising them is irreversible, so the cluster must
/// be fully healthy. Pure.
/// </summary>
public static class FinalizeReadiness
{
    /// <summary>Returns the features that must be raised, each with its new level. No feature is lowered.</summary>
    /// <remarks>
    /// For a release without a catalog, each feature that the newest catalog enables is raised to the highest level
    /// that all brokers support. Other features stay off: brokers also advertise previews that Kafka does not enable
    /// by default (<c>share.version</c> in 4.1), and enabling a feature may be irreversible.
    /// </remarks>
    /// <param name="metadataLevel">The planned level of the metadata version.</param>
    public static ImmutableSortedDictionary<string, int> FeaturesToRaise(
        KafkaVersion version,
        int metadataLevel,
        FeaturesView features
    ) =>
        version
            .OtherFeatures.Select(feature =>
                version.IsKnown ? feature : new(feature.Key, CommonLevel(feature.Key, features) ?? feature.Value)
            )
            .Append(new(MetadataVersions.Feature, metadataLevel))
            .Where(feature => features.Finalized.GetValueOrDefault(feature.Key) < feature.Value)
            .ToImmutableSortedDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Returns one line that names what the finalization waits for, or null if it can proceed. Controllers are not
    /// checked, because they reveal what they support only when a feature is raised.
    /// </summary>
    /// <param name="levels">The features to raise, with their new levels.</param>
    public static string? WaitReason(
        KafkaCluster cluster,
        ClusterNodes nodes,
        ImmutableSortedDictionary<string, int> levels,
        FeaturesView features,
        KafkaHealthView health
    ) =>
        cluster
            .BrokerIds()
            .Select(broker => WaitReason(broker, levels, features))
            .FirstOrDefault(reason => reason is not null)
        ?? WaitReason(cluster, nodes, health);

    /// <summary>
    /// Returns the health problem that the finalization waits for, or null. With ZooKeeper there are no features to
    /// check.
    /// </summary>
    public static string? WaitReason(KafkaCluster cluster, ClusterNodes nodes, KafkaHealthView health) =>
        WaitReason(health.Partitions)
        ?? WaitReason(QuorumCheck.Evaluate(new ClusterIdentity(cluster, ""), nodes, health, new HealthThresholds()));

    /// <summary>
    /// Returns the wait for the soak time, for which all nodes must have been ready on the new version, or null if it
    /// has passed. The start time comes from the pods, so the time also elapses while no worker is running.
    /// </summary>
    public static string? WaitReason(ClusterNodes nodes, TimeSpan soak, DateTimeOffset now) =>
        nodes.Nodes.MaxBy(node => node.Pod.ReadyTransitionTime ?? now) is { } last
        && (last.Pod.ReadyTransitionTime ?? now) + soak is var end
        && end > now
            ? $"the soak time to end at {end:u}: {last.Pod.Name} was the last to become ready"
            : null;

    private static int? CommonLevel(string feature, FeaturesView features) =>
        features.Supported.Keys.Min(broker => features.HighestLevel(broker, feature));

    private static string? WaitReason(
        int broker,
        ImmutableSortedDictionary<string, int> levels,
        FeaturesView features
    ) =>
        features.Supported.GetValueOrDefault(broker) switch
        {
            null => $"broker {broker} to be registered",
            Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Known known => levels
                .Where(level => !(known.Value.GetValueOrDefault(level.Key)?.Highest >= level.Value))
                .Select(level => $"broker {broker} to support {level.Key} {level.Value}")
                .FirstOrDefault(),
            Observed<ImmutableSortedDictionary<string, FeatureLevels>>.Unknown unknown =>
                $"broker {broker} to report its supported features: {unknown.Reason}",
        };

    /// <summary>
    /// Requires only that all replicas are in sync, because a topic can permanently have fewer replicas than its
    /// <c>min.insync.replicas</c>.
    /// </summary>
    public static string? WaitReason(ImmutableArray<PartitionHealth> partitions) =>
        partitions.Where(partition => partition.IsOffline || partition.IsUnderReplicated).ToList()
            is { Count: > 0 } unhealthy
            ? $"{unhealthy.Count} {(unhealthy.Count == 1 ? "partition" : "partitions")} to have all replicas "
                + $"in sync, including {unhealthy.MinBy(partition => $"{partition}", StringComparer.Ordinal)}"
            : null;

    private static string? WaitReason(CheckResult? check) =>
        check is null ? "the quorum to report its state"
        : check.Status == "True" ? null
        : $"the cluster to be healthy: {check.Message}";
}
