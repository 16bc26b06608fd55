using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Reads a topic in Kafka and the resource of its cluster. Thread-safe.</summary>
internal sealed class TopicReader(IKafkaAdminProvider kafka, PolicyReader policies, CachedReader cache)
{
    /// <param name="earlier">An observation whose description of the topic is reused; null to query Kafka.</param>
    public async Task<ObservedState> ObserveAsync(
        ChangeRun run,
        ObservedState? earlier,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var key = topic.ClusterKey;
        // Kafka comes first, so that a failure names its own cause instead of the cluster's status.
        var views = earlier is null
            ? await kafka.For(key).DescribeTopicsAsync([topic.TopicName], cancellationToken)
            : earlier.Topics[key];
        var observed = (await policies.ObserveAsync(run, key, cancellationToken)).WithView(key, views);
        return await FindManagedClusterAsync(key, cancellationToken) is { } cluster
            ? observed.WithView(key, ReplicationDefaults.Of(cluster))
            : observed;
    }

    /// <returns>Null if the cluster is external, missing or unreadable.</returns>
    public async Task<KafkaCluster?> FindManagedClusterAsync(ResourceKey key, CancellationToken cancellationToken) =>
        key.Kind == KafkaCluster.KindName
        && await cache.FindAsync(key, cancellationToken) is { } live
        && ReadableClusters.Contains(live)
            ? ReadableClusters.Read(live)
            : null;

    /// <summary>
    /// Returns the factor of a topic that matches its manifest, or null if the view decides. If the manifest omits the
    /// factor and the view contradicts the status, either an administrator has moved replicas or the broker lags. The
    /// disks of the brokers show which.
    /// </summary>
    public async Task<int?> ConfirmFactorAsync(
        ChangeRun run,
        ObservedState observed,
        TopicView view,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        if (topic.Spec.ReplicationFactor is { } desired)
            return desired;
        if (
            observed.Find(run.Desired.Manifest.Key) is not { } live
            || ResourceJson.TryRead<KafkaTopic>(live.Json)?.Status?.ReplicationFactor is not { } recorded
            || view.Partitions.All(partition => partition.Replicas.Length == recorded)
        )
            return null;
        var placement = await kafka.For(topic.ClusterKey).DescribePlacementAsync(cancellationToken);
        return TopicReplicas.AreStoredOn(recorded, view, placement) ? recorded : null;
    }
}
