using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// Checks whether the partitions of a topic have the desired number of replicas, and plans the moves if they do not.
/// Pure.
/// </summary>
public static class TopicReplicas
{
    /// <summary>
    /// Returns whether replicas are being moved or have just arrived, which the throttle configuration of the topic
    /// shows. Until then, old and new replicas are counted together, so the replica count is not meaningful.
    /// </summary>
    public static bool AreMoving(TopicView view) => view.Config.Keys.Any(ManagedSettings.IsManagedTopicSetting);

    /// <summary>
    /// Returns whether a partition may be in a reassignment, with or without a throttle. Kafka lists its old and new
    /// replicas together until the new ones are in sync.
    /// </summary>
    public static bool MayBeMoving(PartitionView partition) =>
        partition.InSyncReplicas.Length < partition.Replicas.Length;

    /// <returns>
    /// The replica count of a partition that differs from the desired count; null if there is no such partition.
    /// </returns>
    /// <remarks>A manifest without a replication factor accepts any number of replicas.</remarks>
    public static int? FindMismatchedCount(KafkaTopic topic, TopicView view)
    {
        if (topic.Spec.ReplicationFactor is not { } factor)
            return null;
        foreach (var partition in view.Partitions)
        {
            if (partition.Replicas.Length != factor)
                return partition.Replicas.Length;
        }

        return null;
    }

    /// <summary>
    /// Returns whether this many brokers store each partition. Every broker reports its own disks, so one broker with
    /// outdated metadata cannot hide the replicas of the others. Returns false if a listed broker did not respond.
    /// </summary>
    public static bool AreStoredOn(int brokers, TopicView view, KafkaPlacementView placement)
    {
        var replicas = RemainingMoves.ReplicaSizes(placement.LogDirs);
        return view.Partitions.All(partition =>
            partition.Replicas.All(broker => placement.FindLogDirs(broker) is not null)
            && replicas[new PartitionId(view.Name, partition.Id)].Count() == brokers
        );
    }

    /// <param name="cluster">The live cluster. Brokers beyond its desired count are about to be removed.</param>
    public static MovePlan Plan(KafkaTopic topic, KafkaCluster cluster, KafkaPlacementView view)
    {
        if (topic.Spec.ReplicationFactor is not { } factor)
            return new MovePlan([], []);
        var leaving = view.Cluster.Brokers.Select(broker => broker.Id).Except(cluster.BrokerIds());
        return ReplicationFactorPlanner.Plan(PlacementReader.Read(view), topic.TopicName, factor, [.. leaving]);
    }
}
