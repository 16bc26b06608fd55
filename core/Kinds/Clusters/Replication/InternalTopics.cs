using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Kinds.Clusters.Replication;

/// <summary>
/// Compares Kafka's own topics with their settings. Kafka reads those settings only when it creates a topic, so a
/// cluster that has grown would otherwise keep the group offsets on one broker. Pure.
/// </summary>
public static class InternalTopics
{
    public const string OffsetsFactor = "offsets.topic.replication.factor";

    private const string Offsets = "__consumer_offsets";
    private const string RemoteLogMetadata = "__remote_log_metadata";
    private const string ShareGroups = "__share_group_state";
    private const string Transactions = "__transaction_state";

    private const string RemoteLogPrefix = "rlmm.config.remote.log.metadata.topic";
    private const string SharePrefix = "share.coordinator.state.topic";
    private const string TransactionPrefix = "transaction.state.log";

    private const int DefaultFactor = 3;
    private const int DefaultMinIsr = 2;

    public static ImmutableArray<string> Names { get; } = [Offsets, RemoteLogMetadata, ShareGroups, Transactions];

    public static ImmutableArray<InternalTopicGoal> GoalsOf(KafkaCluster cluster)
    {
        var brokerMinIsr = cluster.Settings().Number(MoveThrottle.MinInSyncReplicas) ?? 1;
        return
        [
            Goal(Offsets, OffsetsFactor, brokerMinIsr) with
            {
                InheritsMinIsr = true,
            },
            GoalWithPrefix(RemoteLogMetadata, RemoteLogPrefix),
            GoalWithPrefix(ShareGroups, SharePrefix),
            GoalWithPrefix(Transactions, TransactionPrefix),
        ];

        InternalTopicGoal GoalWithPrefix(string topic, string prefix) =>
            Goal(
                topic,
                $"{prefix}.replication.factor",
                cluster.Settings().Number($"{prefix}.min.isr") ?? DefaultMinIsr
            );

        InternalTopicGoal Goal(string topic, string setting, long minIsr)
        {
            var factor = (int)Math.Min(cluster.Settings().Number(setting) ?? DefaultFactor, cluster.BrokerCount());
            return new InternalTopicGoal(topic, factor, (int)Math.Min(minIsr, Math.Max(1, factor - 1)));
        }
    }

    /// <summary>Returns whether a change edits a setting of an internal topic.</summary>
    public static bool AreEditedBy(IEnumerable<FieldDelta> deltas) =>
        deltas.Any(delta =>
            delta.Path == "spec.config"
            || new[] { OffsetsFactor, RemoteLogPrefix, SharePrefix, TransactionPrefix }.Any(setting =>
                delta.Path.StartsWith($"spec.config[{setting}", StringComparison.Ordinal)
            )
        );

    /// <summary>
    /// Returns the new <c>status.internalTopics</c>. An entry changes only while its topic is settled: Kafka counts the
    /// replicas that it still copies, and a minimum that was lowered for an outage must stay until that ends.
    /// </summary>
    public static ImmutableArray<InternalTopicStatus> Report(IEnumerable<TopicView> topics, KubeObject live) =>
        [
            .. from topic in topics
            where !topic.Partitions.IsEmpty
            let previous = IsSettled(topic) ? null : live.Status.InternalTopics.Find(old => old.Name == topic.Name)
            select previous ?? StatusOf(topic),
        ];

    public static InternalTopicStatus StatusOf(TopicView topic) =>
        new()
        {
            Name = topic.Name,
            ReplicationFactor = topic.Partitions.Min(partition => partition.Replicas.Length),
            MinInSyncReplicas = topic.Config.TryGetValue(MoveThrottle.MinInSyncReplicas, out var minimum)
                ? int.Parse(minimum, CultureInfo.InvariantCulture)
                : null,
        };

    public static bool IsSettled(TopicView topic) =>
        !MoveThrottle.HasThrottledReplicas(topic)
        && topic.Partitions.All(partition => partition.InSyncReplicas.Length >= partition.Replicas.Length);

    /// <summary>Returns the moves that add the missing replicas on the brokers that stay.</summary>
    public static MovePlan PlanMoves(InternalTopicGoal goal, KafkaCluster cluster, KafkaPlacementView view)
    {
        var leaving = view.Cluster.Brokers.Select(broker => broker.Id).Except(cluster.BrokerIds());
        var plan = ReplicationFactorPlanner.Plan(PlacementReader.Read(view), goal.Topic, goal.Factor, [.. leaving]);
        return plan with { Moves = plan.Moves.RemoveAll(move => move.Added.IsEmpty) };
    }

    /// <returns>Null if every topic in the status meets its goal.</returns>
    internal static ClusterEffect.ReplicateInternalTopics? Plan(KafkaCluster cluster, KubeObject? live)
    {
        if (live?.Status.InternalTopics is not { Count: > 0 } topics)
            return null;
        ImmutableArray<InternalTopicGoal> unmet =
        [
            .. GoalsOf(cluster).Where(goal => topics.Exists(topic => topic.Name == goal.Topic && !goal.IsMetBy(topic))),
        ];
        return unmet.IsEmpty ? null : new ClusterEffect.ReplicateInternalTopics(unmet);
    }
}
