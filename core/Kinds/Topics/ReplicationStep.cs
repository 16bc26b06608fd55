using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>
/// The next step in changing the replication factor of a topic. The step is computed from the observed state, so the
/// worker can be killed at any point. A closed hierarchy. Immutable.
/// </summary>
public abstract record ReplicationStep
{
    private ReplicationStep() { }

    /// <summary>Returns the next step.</summary>
    /// <param name="cluster">The live cluster.</param>
    /// <param name="view">The topic as Kafka reports it.</param>
    /// <param name="placement">The placement of all replicas in the cluster.</param>
    /// <param name="lostBrokers">The brokers whose machines are lost.</param>
    /// <param name="removesFactor">Whether the change removes the factor, which may have started the moves.</param>
    public static ReplicationStep Next(
        KafkaTopic topic,
        KafkaCluster cluster,
        TopicView view,
        KafkaPlacementView placement,
        ImmutableSortedSet<int> lostBrokers,
        bool removesFactor = false
    )
    {
        ImmutableArray<ReassignmentView> reassignments =
        [
            .. placement.Reassignments.Where(move => move.Partition.Topic == topic.TopicName),
        ];
        // Without a desired factor, an administrator may change the number of replicas.
        if (topic.Spec.ReplicationFactor is null && !removesFactor && !reassignments.IsEmpty)
            return new OtherMovesInProgress();
        ImmutableArray<PartitionId> obsolete =
        [
            .. reassignments
                .Where(move => ChangesReplicaCount(move) && move.TargetReplicas.Length != topic.Spec.ReplicationFactor)
                .Select(move => move.Partition),
        ];
        if (!obsolete.IsEmpty)
            return new Cancel(obsolete);
        var plan = TopicReplicas.Plan(topic, cluster, placement);
        if (plan is { IsEmpty: true, Blocked.IsEmpty: true } && !reassignments.Any(ChangesReplicaCount))
            return !reassignments.IsEmpty ? new OtherMovesInProgress()
                : TopicReplicas.AreMoving(view) ? new RemoveThrottle()
                : TopicReplicas.FindMismatchedCount(topic, view) is not null ? new Unreported()
                : new Done();
        return reassignments.IsEmpty && CheckPreconditions(plan, cluster, view, placement, lostBrokers) is { } wait
            ? wait
            : new Move(plan, reassignments);
    }

    /// <summary>
    /// Returns why no move can start now, or null. No move starts while a remaining broker is unavailable or a
    /// partition has no replica to copy from, because starting changes <c>min.insync.replicas</c>, which is unsafe then
    /// (<see cref="MoveThrottle"/>). No replica is removed while another replica of its partition is out of sync.
    /// A broker on a lost machine counts only if a moved partition would have a replica on it.
    /// </summary>
    private static Wait? CheckPreconditions(
        MovePlan plan,
        KafkaCluster cluster,
        TopicView view,
        KafkaPlacementView placement,
        ImmutableSortedSet<int> lostBrokers
    )
    {
        var unneeded = plan.Blocked.IsEmpty ? lostBrokers.Except(plan.Moves.SelectMany(move => move.To)) : [];
        ImmutableArray<int> unavailable =
        [
            .. cluster.BrokerIds().Except(placement.Cluster.Brokers.Select(broker => broker.Id)).Except(unneeded),
        ];
        if (!unavailable.IsEmpty)
            return new Wait(
                "BrokersNotReady",
                $"waiting for {ScalingText.DescribeBrokers(unavailable)} to be up before replicas are moved"
            );
        if (plan.Blocked is [var blocked, ..])
            return new Wait("NoPlaceForReplicas", blocked.Reason);
        if (view.Partitions.FirstOrDefault(partition => partition.InSyncReplicas.IsEmpty) is { } offline)
            return new Wait(
                "ReplicasBehind",
                $"waiting for a replica of {view.Name}-{offline.Id} to be in sync before replicas are moved"
            );
        var underReplicated = view
            .Partitions.Where(partition => partition.Replicas.Except(unneeded).Except(partition.InSyncReplicas).Any())
            .Select(partition => partition.Id)
            .ToHashSet();
        return
            plan.Moves.FirstOrDefault(move => move.Added.IsEmpty && underReplicated.Contains(move.Partition))
                is { } removal
            ? new Wait(
                "ReplicasBehind",
                $"waiting for all replicas of {removal.Topic}-{removal.Partition} to be in sync before one is removed"
            )
            : null;
    }

    /// <summary>
    /// Returns whether the reassignment changes the number of replicas. Other reassignments only move replicas between
    /// brokers.
    /// </summary>
    private static bool ChangesReplicaCount(ReassignmentView move) =>
        move.Replicas.Length - move.Adding.Length != move.TargetReplicas.Length;

    /// <summary>The topic has the desired replication factor.</summary>
    public sealed record Done : ReplicationStep;

    /// <summary>All moves are complete, but the broker that described the topic has not seen that yet.</summary>
    public sealed record Unreported : ReplicationStep;

    /// <summary>All moves are complete, but the throttle configuration of the topic still lists the replicas.</summary>
    public sealed record RemoveThrottle : ReplicationStep;

    /// <summary>
    /// The topic has the desired number of replicas, but another operation is moving some of them to other brokers.
    /// </summary>
    public sealed record OtherMovesInProgress : ReplicationStep;

    /// <summary>
    /// Cancels the moves that were started for a different replication factor. The replicas return to their previous
    /// brokers.
    /// </summary>
    public sealed record Cancel(ImmutableArray<PartitionId> Partitions) : ReplicationStep;

    /// <summary>No move can start yet.</summary>
    /// <param name="Reason">One word in CamelCase.</param>
    /// <param name="Explanation">A one-line description.</param>
    public sealed record Wait(string Reason, string Explanation) : ReplicationStep;

    /// <summary>Starts or continues the moves.</summary>
    /// <param name="Plan">The moves that have not started yet.</param>
    /// <param name="InProgress">The reassignments of the topic that are in progress.</param>
    public sealed record Move(MovePlan Plan, ImmutableArray<ReassignmentView> InProgress) : ReplicationStep;
}
