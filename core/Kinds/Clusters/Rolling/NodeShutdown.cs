using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters.Growth;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rules;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// Decides whether a node may go down, for restarts, replacements and evictions alike. The checks depend on whether the
/// node returns with its volumes, and not on the operation: a restart of a pod whose PVC is deleted is a replacement.
/// Each obstacle is a phrase that follows "waiting for". Immutable.
/// </summary>
public sealed class NodeShutdown
{
    private readonly KubeObject? _live;
    private readonly ObservedState _observed;

    /// <summary>The nodes that would return without their volumes.</summary>
    private readonly ImmutableArray<NodeObjects> _losing;

    private NodeShutdown(KubeObject? live, ObservedState observed, ImmutableArray<NodeObjects> losing) =>
        (_live, _observed, _losing) = (live, observed, losing);

    /// <summary>The decision for a cluster without a deleted PVC.</summary>
    public static NodeShutdown KeepingVolumes { get; } = new(null, ObservedState.Unknown, []);

    /// <param name="live">Null if the cluster does not exist.</param>
    public static NodeShutdown Of(KubeObject? live, ObservedState observed)
    {
        if (live is null || !ReadableClusters.Contains(live))
            return KeepingVolumes;
        var nodes = NodeObjects.Of(ReadableClusters.Read(live), observed);
        return new(live, observed, nodes.RemoveAll(node => !node.HoldsDeletedPvc));
    }

    /// <summary>Returns the decision for a node whose PVCs are deleted, or are about to be.</summary>
    public static NodeShutdown Replacing(NodeObjects node, KubeObject live, ObservedState observed) =>
        new(live, observed, [node]);

    public bool LosesVolumes(string pod) => _losing.Any(node => node.Name == pod);

    /// <param name="nodes">The nodes that have a pod. It may be empty if the node loses its volumes.</param>
    /// <returns>Null if the pod may be deleted.</returns>
    public string? FindObstacle(string pod, Observed<KafkaHealthView> health, params ImmutableArray<ClusterNode> nodes)
    {
        if (_losing.FirstOrDefault(node => node.Name == pod) is { } losing)
            return ReplacementSafety.FindObstacle(losing, _live!, health, _observed);
        var returning = nodes.First(node => node.Pod.Name == pod);
        if (health is not Observed<KafkaHealthView>.Known { Value: var view })
            return $"Kafka to report whether {pod} can restart safely";
        if (QuorumSafety.WaitReason(returning, nodes, view.Quorum) is { } quorum)
            return quorum;
        if (FindOnlyCopiesWithoutStorage(returning.NodeId, view) is { Count: > 0 } lost)
            return $"another replica of {PartitionsCheck.FormatNames(lost)}, because {pod} has no volume and would lose "
                + "the records; raise the replication factor, or accept the loss with storage: {ephemeral: true}";
        if (!returning.IsBroker)
            return null;
        var atRisk = PartitionSafety.FindAtRisk(returning, view.Partitions, RepairsDirectory(returning, view));
        return atRisk.Count > 0
            ? $"more replicas of {PartitionsCheck.FormatNames(atRisk)} to be in sync so that {pod} can restart safely"
            : null;
    }

    /// <summary>Kubernetes chooses the pods to evict, so this checks the worst case for a role.</summary>
    /// <returns>Null if the state is unknown, and for ZooKeeper servers.</returns>
    internal bool? IsEvictionUnsafe(NodeRoleView role, KafkaHealthView health)
    {
        var known = new Observed<KafkaHealthView>.Known(health);
        var losing = _losing.Where(node => !role.IsZooKeeper && node.IsBroker == role.IsBroker);
        if (losing.Any(node => FindObstacle(node.Name, known) is not null))
            return true;
        var disruptions = DisruptionBudgetRenderer.MaxUnavailable(role);
        bool? isQuorumAtRisk =
            role.IsVoter && health.Quorum is Observed<QuorumView>.Known { Value: var quorum }
                ? QuorumSafety.LacksHeadroom(quorum, role.Spec.Replicas, disruptions)
                : null;
        return role.IsBroker
            ? isQuorumAtRisk == true
                || health.Partitions.Any(partition => PartitionSafety.LacksHeadroom(partition, disruptions))
            : isQuorumAtRisk;
    }

    /// <summary>
    /// Returns whether a restart is requested for a broker that reports the directory of a growing volume as offline.
    /// Any other offline directory may be a broken disk, with which the broker might not start again.
    /// </summary>
    private bool RepairsDirectory(ClusterNode broker, KafkaHealthView health) =>
        broker.Pod.RestartFor is not null
        && _live is not null
        && GrowingVolume
            .Of(ReadableClusters.Read(_live), _observed)
            .Any(volume =>
                volume.Node.Id == broker.NodeId
                && volume.Policy.Mode == AutomationMode.Apply
                && health.FindLogDir(broker.NodeId, volume.LogDir) is { IsOffline: true }
            );

    /// <summary>A live broker may omit <c>storage</c>. It is then ephemeral, but nobody has accepted a loss.</summary>
    private List<PartitionHealth> FindOnlyCopiesWithoutStorage(int broker, KafkaHealthView health) =>
        _live is not null
        && ReadableClusters.Read(_live) is { Spec.AllowDataLoss: not true } cluster
        && Array.Exists(NodeGroup.BrokerPools(cluster), pool =>
            pool.Role.DeclaredStorage is null && cluster.BrokerIdsOf(pool.Role).Contains(broker)
        )
            ? [.. health.WithoutCanary().Partitions.Where(entry => entry.Partition.Replicas.SequenceEqual([broker]))]
            : [];
}
