using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Unregisters brokers that were removed permanently, and deletes their reclaimable PVCs. Kafka would otherwise wait
/// for these brokers to support newer features. Thread-safe.
/// </summary>
internal sealed class RemovedBrokerCleaner(IKubernetesApi kubernetes, IKafkaAdminProvider kafka)
{
    /// <summary>Cleans up after the brokers. The call is idempotent.</summary>
    /// <param name="brokers">The brokers, which have no replicas and whose pods or machines are gone.</param>
    public async Task CleanUpAsync(
        KafkaCluster cluster,
        ImmutableSortedSet<int> brokers,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        // With ZooKeeper, a broker is registered only while it runs.
        if (!cluster.MayHaveZooKeeperBrokers(observed))
        {
            foreach (var broker in brokers)
                await kafka.For(cluster.Key).UnregisterBrokerAsync(broker, cancellationToken);
        }

        foreach (var pvc in BrokerPvcs.FindToDelete(cluster, brokers, observed))
            await kubernetes.DeleteAsync(pvc.Key, pvc.Uid, cancellationToken);
    }
}
