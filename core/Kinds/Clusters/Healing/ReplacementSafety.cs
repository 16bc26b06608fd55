using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>The checks of <see cref="NodeShutdown"/> for a node that gives up its volumes. Pure.</summary>
public static class ReplacementSafety
{
    /// <returns>What the replacement must wait for, as a phrase that follows "waiting for", or null.</returns>
    internal static string? FindObstacle(
        NodeObjects node,
        KubeObject live,
        Observed<KafkaHealthView> health,
        ObservedState observed
    )
    {
        if (node.Pod is { IsMachineNotReady: true } pod)
            return DescribeMachineWait(pod.NodeName);
        if (health is not Observed<KafkaHealthView>.Known { Value: var view })
            return "Kafka to report its partitions and its quorum";
        var cluster = ReadableClusters.Read(live);
        var nodes = NodeObjects.Of(cluster, observed);
        return FindQuorumObstacle(node, nodes, view.Quorum)
            ?? (node.IsBroker ? FindPartitionObstacle(node, nodes, view) : null)
            ?? (
                node.IsBroker || FormedQuorum.ProtectsEmptyControllers(cluster, live, observed)
                    ? null
                    : "the controllers to form a dynamic quorum"
            );
    }

    /// <summary>Only a kubelet, or the deletion of its Node, confirms that a pod has stopped.</summary>
    public static string DescribeMachineWait(string? machine) =>
        $"machine {machine} to return, or for you to power it off and delete its Node object";

    /// <summary>
    /// Every acknowledged record is on each in-sync replica, so one such replica suffices. Its broker must respond,
    /// because Kafka counts a broker that has just failed as in sync.
    /// </summary>
    internal static string? FindPartitionObstacle(
        NodeObjects node,
        ImmutableArray<NodeObjects> nodes,
        KafkaHealthView health
    )
    {
        var running = nodes
            .Where(other => other.Id != node.Id && other.IsUp && HasWorkingDisks(other, health))
            .Select(other => other.Id)
            .ToHashSet();
        var partitions = health
            .WithoutCanary()
            .Partitions.RemoveAll(entry => !entry.Partition.Replicas.Contains(node.Id));
        var unique = partitions
            .Where(entry => entry.IsOffline || !running.Overlaps(entry.Partition.InSyncReplicas))
            .ToList();
        if (unique.Count > 0)
            return $"another in-sync replica of {PartitionsCheck.FormatNames(unique)}, because only {node.Name} may have "
                + "the records; "
                + (
                    node.IsUp
                        ? "drain that broker, or raise the replication factor"
                        : "bring its disk back, or delete those topics"
                );
        var served = partitions.RemoveAll(entry => !entry.Partition.InSyncReplicas.Contains(node.Id));
        var down = nodes.Select(other => other.Id).Except(running);
        return PartitionSafety.FindAtRisk([.. down], served) is { Count: > 0 } atRisk
            ? $"more replicas of {PartitionsCheck.FormatNames(atRisk)} to be in sync"
            : null;
    }

    private static bool HasWorkingDisks(NodeObjects broker, KafkaHealthView health) =>
        health.LogDirs.GetValueOrDefault(broker.Id) is Observed<ImmutableArray<LogDirView>>.Known known
        && !known.Value.Any(directory => directory.IsOffline);

    /// <summary>
    /// Without a leader, the in-sync replicas that a broker reports are outdated. An empty controller returns as an
    /// observer, so it needs a majority. A combined node returns as a voter, so all the others must have the whole log.
    /// </summary>
    private static string? FindQuorumObstacle(
        NodeObjects node,
        ImmutableArray<NodeObjects> nodes,
        Observed<QuorumView>? observed
    )
    {
        if (observed is null)
            return null;
        if (observed is not Observed<QuorumView>.Known { Value: { Leader: not null } quorum })
            return "the quorum to have a leader";
        if (!node.IsVoter)
            return null;
        var voters = nodes.Count(other => other.IsVoter);
        var needed = Math.Max((voters / 2) + 1, node.IsBroker ? voters - 1 : 0);
        var caughtUp = quorum.Voters.Count(voter =>
            voter.Id != node.Id
            && QuorumSafety.HasCaughtUp(voter)
            && nodes.Any(other => other.Id == voter.Id && other.IsUp)
        );
        return caughtUp >= needed
            ? null
            : $"{Print.Count(needed, "other voter")} to have the metadata log, which {caughtUp} of {voters - 1} have";
    }
}
