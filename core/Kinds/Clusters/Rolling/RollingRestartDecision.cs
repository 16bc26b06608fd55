using GitOpsKafka.Core.Balancing;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Gating;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Decides which nodes restart next. Pure.</summary>
public static class RollingRestartDecision
{
    /// <summary>
    /// Returns the next action. Nodes that are down or have never started restart first, regardless of the other nodes,
    /// because a restart cannot make them worse and the new configuration may fix them. All other restarts wait until
    /// every node is ready, so a rolling restart stops at the first node that fails with the new configuration. Then
    /// one node or one batch of brokers restarts at a time, if the partitions and the quorum stay available.
    /// </summary>
    public static RollingRestartAction Next(RollingRestartState state)
    {
        var outdated = state.Outdated;
        if (!outdated.IsEmpty && EffectGate.Decide(EffectClass.Reversible, state.Facts) is { } forAll)
            return IntentionalWait(forAll, outdated);
        Denial? DenialOf(ClusterNode node) => EffectGate.Decide(EffectClass.Reversible, state.Facts, node.Pod.Name);
        ImmutableArray<ClusterNode> held = [.. outdated.Where(node => DenialOf(node) is not null)];
        outdated = outdated.RemoveRange(held);
        // If other nodes are still starting, wait for them first, because that wait has a deadline.
        if (
            outdated.IsEmpty
            && !held.IsEmpty
            && (state with { Nodes = state.Nodes.RemoveRange(held) }).UnreadyWaitReason is null
        )
            return IntentionalWait(DenialOf(held[0])!, held);
        if (NextOfDownNodes(outdated, state) is { } repair)
            return repair;
        if (state.UnreadyWaitReason is { } unready)
            return NextWithoutLostMachines(state) ?? new RollingRestartAction.Wait(unready);
        if (outdated.IsEmpty)
            return new RollingRestartAction.Done();
        if (EffectGate.Decide(EffectClass.Disruptive, state.Facts) is { } forRunning)
            return IntentionalWait(forRunning, outdated);
        // A ZooKeeper server is ready only while it is part of a quorum, so no query is needed.
        if (outdated[0] is { IsBroker: false, IsVoter: false } server)
            return new RollingRestartAction.Restart([server.Pod]);
        return state.Health switch
        {
            null => new RollingRestartAction.QueryHealth(),
            Observed<KafkaHealthView>.Known known => Next(outdated, state, known.Value),
            Observed<KafkaHealthView>.Unknown unknown => new RollingRestartAction.Wait(
                $"Kafka to report whether {outdated[0].Pod.Name} can restart safely ({unknown.Reason})"
            ),
        };
    }

    /// <summary>A node that is down can still have the only copy of its records on a deleted PVC.</summary>
    /// <returns>Null if no outdated node is down.</returns>
    private static RollingRestartAction? NextOfDownNodes(
        ImmutableArray<ClusterNode> outdated,
        RollingRestartState state
    )
    {
        var down = outdated.Where(node => node.Pod.IsDownOrNeverStarted).ToList();
        if (down.Count == 0)
            return null;
        if (down.Find(node => !state.Shutdown.LosesVolumes(node.Pod.Name)) is { } harmless)
            return new RollingRestartAction.Restart([harmless.Pod]);
        if (state.Health is null)
            return new RollingRestartAction.QueryHealth();
        return down.Find(node => WaitReason(node, state) is null) is { } replaceable
            ? new RollingRestartAction.Restart([replaceable.Pod])
            : new RollingRestartAction.Wait(WaitReason(down[0], state)!);
    }

    /// <summary>
    /// Lets brokers restart while machines are lost, if the cluster no longer depends on those machines: their brokers
    /// have no replicas, and the quorum has a majority without them. Members of the quorum keep waiting.
    /// </summary>
    /// <returns>Null if the restart must wait for the unready nodes.</returns>
    private static RollingRestartAction? NextWithoutLostMachines(RollingRestartState state)
    {
        var lost = state.Nodes.Where(node => HasLostMachine(node.Pod, state)).ToList();
        var rest = state with
        {
            Nodes = state.Nodes.RemoveRange(lost),
            Order = state.Order.RemoveRange(lost.Select(node => node.Pod.Name), StringComparer.Ordinal),
        };
        if (
            rest.UnreadyWaitReason is not null
            || rest.Outdated.IsEmpty
            || rest.Outdated.Any(IsQuorumMember)
            || rest.Nodes.Count(IsQuorumMember) <= lost.Count(IsQuorumMember)
        )
            return null;
        if (state.Health is null)
            return new RollingRestartAction.QueryHealth();
        var lostBrokers = lost.Where(node => node.IsBroker).Select(node => node.NodeId).ToHashSet();
        var areDrained =
            state.Health is Observed<KafkaHealthView>.Known known
            && !known.Value.WithoutCanary().Partitions.Any(health => lostBrokers.Overlaps(health.Partition.Replicas));
        return areDrained ? Next(rest) : null;
    }

    /// <summary>
    /// A pod may fit on no machine because of its template, unless another pod runs with that template.
    /// </summary>
    private static bool HasLostMachine(PodView pod, RollingRestartState state) =>
        pod.LacksMachine
            ? state.Nodes.Any(other => other.Pod.IsReady && other.Pod.Revision == pod.Revision) || pod.IsVolumeStranded
            : pod.IsMachineLost;

    private static bool IsQuorumMember(ClusterNode node) => node.IsVoter || !node.IsBroker;

    private static RollingRestartAction.Wait IntentionalWait(Denial denial, ImmutableArray<ClusterNode> nodes) =>
        new($"{denial.WaitingFor}: {string.Join(", ", nodes.Select(node => node.Pod.Name))} must restart")
        {
            IsIntentional = true,
            Remedy = denial.Message,
        };

    /// <summary>
    /// Selects the next nodes from the health of the cluster. Voters restart before brokers, and the quorum leader is
    /// the last voter, because each election briefly pauses metadata updates. A leader that is also a broker restarts
    /// before nodes that wait for its replicas, because a failed disk is used again only after a restart. While a
    /// broker does not respond, no other broker restarts, because Kafka counts a broker on a dead machine as in sync
    /// until its session expires. The unresponsive broker itself can restart, because the new configuration may fix it.
    /// </summary>
    private static RollingRestartAction Next(
        ImmutableArray<ClusterNode> outdated,
        RollingRestartState state,
        KafkaHealthView health
    )
    {
        var peers = outdated.Where(node => node.IsVoter == outdated[0].IsVoter).ToList();
        ImmutableSortedSet<int> unresponsive =
        [
            .. health
                .LogDirs.Where(entry => entry.Value is Observed<ImmutableArray<LogDirView>>.Unknown)
                .Select(entry => entry.Key),
        ];
        if (peers[0].IsBroker && !unresponsive.IsEmpty)
            peers.RemoveAll(node => !unresponsive.Contains(node.NodeId));
        if (peers.Count == 0)
            return new RollingRestartAction.Wait($"{ScalingText.DescribeBrokers(unresponsive)} to respond");
        var leader = (health.Quorum as Observed<QuorumView>.Known)?.Value.Leader;
        if (peers[0].IsVoter)
            peers = [.. peers.OrderBy(node => node.NodeId == leader)];
        if (peers.Find(node => WaitReason(node, state) is null) is not { } restartable)
            return RollingRestartAction.Wait.WithReplicaProgress(WaitReason(peers[0], state)!, health.Partitions);
        if (restartable.IsVoter || state.Shutdown.LosesVolumes(restartable.Pod.Name))
            return new RollingRestartAction.Restart([restartable.Pod]);
        peers.RemoveAll(node => state.Shutdown.LosesVolumes(node.Pod.Name));
        return new RollingRestartAction.Restart(SelectBatch(restartable, peers, state.Batch, health.Partitions));
    }

    /// <summary>
    /// Selects a batch of brokers from one rack. Kafka places a replica in each rack, so each partition loses one
    /// replica. If batches are by rack, a broker with an unknown rack restarts alone.
    /// </summary>
    private static ImmutableArray<PodView> SelectBatch(
        ClusterNode first,
        List<ClusterNode> peers,
        BatchSize size,
        ImmutableArray<PartitionHealth> partitions
    )
    {
        var batch = ImmutableHashSet.Create(first.NodeId);
        if (size == BatchSize.WholeRack && first.Pod.Rack is null)
            return [first.Pod];
        foreach (var node in peers.Where(node => node != first && node.Pod.Rack == first.Pod.Rack))
        {
            if (batch.Count < size.Max && PartitionSafety.FindAtRisk(batch.Add(node.NodeId), partitions).Count == 0)
                batch = batch.Add(node.NodeId);
        }

        return [.. peers.Where(node => batch.Contains(node.NodeId)).Select(node => node.Pod)];
    }

    private static string? WaitReason(ClusterNode node, RollingRestartState state)
    {
        var obstacle = state.Shutdown.FindObstacle(node.Pod.Name, state.Health!, state.Nodes);
        return obstacle is not null && state.Shutdown.LosesVolumes(node.Pod.Name)
            ? $"{obstacle}, before {node.Pod.Name} restarts and loses its deleted PVC"
            : obstacle;
    }
}
