using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Queries.History;
using GitOpsKafka.Queries.KafkaState;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>
/// Derives the progress of a cluster from its status, its pods, Kafka and the audit log. Only the status is required.
/// Pure.
/// </summary>
internal static class ClusterProgressReader
{
    private const int MaxMoves = 10;

    /// <param name="pods">The pods and StatefulSets; null if they are unknown.</param>
    /// <param name="change">The open change of the cluster; null if none is known.</param>
    /// <returns>Null if nothing is in progress.</returns>
    public static ClusterProgress? Read(
        KafkaCluster cluster,
        KubeObject live,
        ObservedState? pods,
        ClusterState state,
        ChangeItem? change
    )
    {
        var condition = cluster.Status?.Conditions.FirstOrDefault(candidate =>
            candidate is { Type: "Reconciling", Status: "True" }
        );
        var moves = state.Reassignments.Value ?? [];
        if (live.IsTerminating || (condition is null && moves.Count == 0))
            return null;
        var step = condition?.Message ?? "partitions are being reassigned";
        string? waitingFor = null;
        if (condition?.Details is { Step: { } waitingStep, WaitingFor: { } awaited } details)
        {
            step = waitingStep;
            waitingFor = details.Pods?.AppendTo(awaited) ?? awaited;
        }

        var restarts = condition is null || pods is null ? [] : RestartsOf(cluster, live, pods);
        var rows = moves
            .Take(MaxMoves)
            .Select(move => new PartitionMoveRow(
                move.Partition.ToString(),
                move.Adding,
                move.Removing,
                state.Disks.Value?.BytesOf(move.Partition)
            ));
        // The audit log counts a restart when it begins, so the pods are the better source for restarts.
        var countsNodes = !restarts.IsEmpty && moves.Count == 0;
        var remedy = condition?.Details?.Remedy;
        return new ClusterProgress(step, waitingFor, restarts, [.. rows], moves.Count)
        {
            Pause = PauseOf(live, change, remedy, mayRestart: pods is null || !restarts.IsEmpty),
            Remedy = remedy,
            MovingBrokers = CountByBroker(moves),
            CountsNodes = countsNodes,
            Change = change,
            Done = countsNodes ? restarts.Count(node => node.Phase == RestartPhase.UpToDate) : change?.Progress?.Done,
            Total = countsNodes ? restarts.Length : change?.Progress?.Total,
            Since = change?.StartedAt ?? condition?.LastTransitionTime,
        };
    }

    private static ImmutableArray<BrokerMoves> CountByBroker(IReadOnlyList<ReassignmentView> moves)
    {
        var incoming = moves.SelectMany(move => move.Adding).CountBy(broker => broker).ToDictionary();
        var outgoing = moves.SelectMany(move => move.Removing).CountBy(broker => broker).ToDictionary();
        var brokers = incoming.Keys.Union(outgoing.Keys).Order();
        return
        [
            .. brokers.Select(id => new BrokerMoves(
                id,
                incoming.GetValueOrDefault(id),
                outgoing.GetValueOrDefault(id)
            )),
        ];
    }

    private static PauseCause? PauseOf(KubeObject live, ChangeItem? change, string? remedy, bool mayRestart)
    {
        if (mayRestart && ClusterGateFacts.AreRestartsPaused(live))
            return PauseCause.Annotation;
        if (remedy is not null)
            return PauseCause.Other;
        return change is { IsPaused: true } ? PauseCause.ErrorBudget : null;
    }

    /// <returns>Empty if every node is up to date.</returns>
    private static ImmutableArray<NodeRestart> RestartsOf(KafkaCluster cluster, KubeObject live, ObservedState pods)
    {
        var nodes = ClusterNodes.Of(cluster, pods);
        var held = ClusterGateFacts.HeldPodsOf(live);
        var restarts = nodes
            .Nodes.Where(node => !node.IsBeingRemoved)
            .Select(node => new NodeRestart(node.Pod.Name, PhaseOf(node.Pod, live, pods, held), node.Pod.FailureReason))
            .ToList();
        // A pod does not exist between its deletion and its replacement. It keeps its place in the list.
        foreach (var pod in nodes.Roles.SelectMany(role => role.Unready))
        {
            if (!restarts.Exists(restart => restart.Pod == pod))
                restarts.Add(new NodeRestart(pod, RestartPhase.Starting));
        }
        if (restarts.TrueForAll(restart => restart.Phase == RestartPhase.UpToDate))
            return [];
        var brokers = $"{live.Key.Name}-brokers";
        return
        [
            .. restarts
                .OrderBy(restart => restart.Pod.StartsWith(brokers, StringComparison.Ordinal))
                .ThenBy(restart => restart.Pod.Length)
                .ThenBy(restart => restart.Pod, StringComparer.Ordinal),
        ];
    }

    private static RestartPhase PhaseOf(PodView pod, KubeObject live, ObservedState pods, string[] held)
    {
        if (pod.IsTerminating)
            return RestartPhase.Stopping;
        var key = new ObjectKey(ResourceType.StatefulSets, live.Key.Namespace, StatefulSetOf(pod.Name));
        if (pod.RestartFor is not null || !pod.IsCurrent(pods.Find(key)!))
            return held.Contains(pod.Name) ? RestartPhase.Held : RestartPhase.Pending;
        return pod.IsReady ? RestartPhase.UpToDate : RestartPhase.Starting;
    }

    private static string StatefulSetOf(string pod) => pod[..pod.LastIndexOf('-')];
}
