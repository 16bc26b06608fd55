using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Core.Canary;

/// <summary>
/// Decides how the canary topic changes, so that each broker leads one of its partitions. Replicas and leaders stay
/// where they are while brokers are added, drained or restarted. Pure.
/// </summary>
public static class CanaryTopicPlanner
{
    /// <summary>Limits the wait, because a rolling restart can be paused, or a broker down, for days.</summary>
    public static TimeSpan MaxPostponement { get; } = TimeSpan.FromMinutes(2);

    /// <param name="brokers">The live brokers.</param>
    /// <param name="topic">Null if the topic does not exist.</param>
    /// <param name="isOverdue">Whether steps have been postponed for <see cref="MaxPostponement"/>.</param>
    public static CanaryTopicStep Next(
        CanaryTarget target,
        ImmutableArray<BrokerView> brokers,
        TopicView? topic,
        bool isOverdue
    )
    {
        if (target.IsSuspended || brokers.IsEmpty)
            return new CanaryTopicStep.None();
        if (!target.Policy.AllowsReplicaMoves)
            return PlanExternal(brokers.Length, topic);
        if (topic is null)
            return PlanCreation(target, brokers.Length, isOverdue);
        if (PlanConfig(target, topic) is { } configure)
            return configure;
        if (target.IsScaling || target.IsRebalancing || !target.AreNodesReady || brokers.Length < target.Brokers)
            return new CanaryTopicStep.None();
        var used = brokers.RemoveAll(broker => target.UnusedBrokers.Contains(broker.Id));
        if ((PlanPlacement(target, used, topic) ?? PlanElection(topic)) is not { } step)
            return new CanaryTopicStep.None();
        return target.HasOutdatedNodes && !isOverdue ? new CanaryTopicStep.Postpone() : step;
    }

    /// <summary>
    /// Returns the brokers that have no replica although the cluster has topics other than the canary's. They were
    /// drained or have not received data yet, so no client depends on them.
    /// </summary>
    public static ImmutableSortedSet<int> FindUnusedBrokers(KafkaPlacementView view)
    {
        if (view.Partitions.All(placed => placed.Partition.Topic == CanaryTopic.Name))
            return [];
        var used = view.Partitions.SelectMany(placed => placed.Replicas);
        return [.. view.Cluster.Brokers.Select(broker => broker.Id).Except(used)];
    }

    /// <summary>Keeps one partition per broker. Kafka, or the provider, decides where the replicas are.</summary>
    private static CanaryTopicStep PlanExternal(int brokers, TopicView? topic)
    {
        if (topic is null)
        {
            var replicationFactor = Math.Min(brokers, CanaryTarget.UsualReplicationFactor);
            return new CanaryTopicStep.Create(brokers, replicationFactor, CanaryTopic.ExternalConfig);
        }

        return topic.Partitions.Length < brokers
            ? new CanaryTopicStep.AddPartitions(brokers)
            : new CanaryTopicStep.None();
    }

    private static CanaryTopicStep PlanCreation(CanaryTarget target, int liveBrokers, bool isOverdue)
    {
        // Kafka would place replicas on brokers that are being drained.
        if (target.IsScaling || target.IsRebalancing)
            return new CanaryTopicStep.None();
        if (liveBrokers < target.Brokers && !target.AreNodesReady && !isOverdue)
            return new CanaryTopicStep.Postpone();
        var replicationFactor = Math.Min(target.ReplicationFactor, liveBrokers);
        return new CanaryTopicStep.Create(
            liveBrokers,
            replicationFactor,
            CanaryTopic.Config(MinInSync(target, replicationFactor))
        );
    }

    private static CanaryTopicStep.Configure? PlanConfig(CanaryTarget target, TopicView topic)
    {
        // A change of min.insync.replicas clears the eligible leader replicas, so an offline partition would stay so.
        if (topic.Partitions.IsEmpty || topic.Partitions.Any(partition => partition.Leader is null))
            return null;
        var replicas = Math.Min(target.ReplicationFactor, topic.Partitions.Min(partition => partition.Replicas.Length));
        var minInSync = MinInSync(target, replicas);
        // The replicas include those that are still being added, so the minimum rises only when they are in sync.
        var currentText = topic.Config.GetValueOrDefault(CanaryTopic.MinInSyncKey);
        if (!IsInSync(topic) && int.TryParse(currentText, CultureInfo.InvariantCulture, out var current))
            minInSync = Math.Min(minInSync, current);
        var changes = CanaryTopic
            .Config(minInSync)
            .Where(setting => topic.Config.GetValueOrDefault(setting.Key) != setting.Value)
            .ToImmutableSortedDictionary(
                setting => setting.Key,
                string? (setting) => setting.Value,
                StringComparer.Ordinal
            );
        return changes.IsEmpty ? null : new CanaryTopicStep.Configure(changes);
    }

    private static CanaryTopicStep? PlanPlacement(
        CanaryTarget target,
        ImmutableArray<BrokerView> brokers,
        TopicView topic
    )
    {
        // This also waits for an earlier reassignment, whose new replicas are not in sync yet.
        if (!IsInSync(topic) || brokers.IsEmpty)
            return null;
        if (topic.Partitions.Length < brokers.Length)
            return new CanaryTopicStep.AddPartitions(brokers.Length);
        var placements = CanaryPlacement.Repair(
            topic.Partitions,
            [.. brokers.Select(broker => new PlacementBroker(broker.Id, broker.Rack))],
            target.ReplicationFactor
        );
        return placements.IsEmpty ? null : new CanaryTopicStep.Reassign(placements);
    }

    private static CanaryTopicStep.ElectLeaders? PlanElection(TopicView topic)
    {
        ImmutableArray<PartitionId> partitions =
        [
            .. from partition in topic.Partitions
            let preferred = partition.Replicas[0]
            where partition.Leader != preferred && partition.InSyncReplicas.Contains(preferred)
            select new PartitionId(CanaryTopic.Name, partition.Id),
        ];
        return partitions.IsEmpty ? null : new CanaryTopicStep.ElectLeaders(partitions);
    }

    /// <summary>Returns the minimum of the cluster, lowered so that the restart of one broker fails no probe.</summary>
    private static int MinInSync(CanaryTarget target, int replicationFactor) =>
        Math.Max(1, Math.Min(target.MinInSyncReplicas, replicationFactor - 1));

    private static bool IsInSync(TopicView topic) =>
        topic.Partitions.All(partition => partition.InSyncReplicas.Length == partition.Replicas.Length);
}
