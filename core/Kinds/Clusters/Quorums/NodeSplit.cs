using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Plans the move of the quorum from <see cref="CombinedNodes"/> to dedicated controllers, and its rollback. Each method
/// takes the desired cluster with its layout. Pure. See decision 0081.
/// </summary>
public static class NodeSplit
{
    /// <summary>Returns whether both the brokers and dedicated controllers have the controller role.</summary>
    public static bool IsInProgress(KafkaCluster cluster) =>
        cluster.Layout.Combined is { Voters: > 0 }
        && (cluster.Spec.Controllers ?? cluster.Layout.UndeclaredRole) is not null;

    /// <summary>Returns whether an action takes the vote of the last combined node.</summary>
    public static bool IsPointOfNoReturn(VoterAction action, KafkaCluster cluster, QuorumView quorum) =>
        IsInProgress(cluster)
        && action is VoterAction.Remove { Id: < ClusterIdentity.ControllerIdOffset }
        && quorum.Voters.Count(voter => voter.Id < ClusterIdentity.ControllerIdOffset) == 1;

    internal static ClusterEffect.SplitNodes? Plan(KafkaCluster cluster)
    {
        if (!IsInProgress(cluster))
            return null;
        var brokers = new ClusterIdentity(cluster, "").Brokers;
        return new([.. brokers.DesiredOrdinals.Select(brokers.PodName)], IsRollback: cluster.Spec.Controllers is null);
    }

    /// <summary>
    /// Returns whether an effect takes the controller role from the brokers. Kafka must first confirm that none of them is
    /// a voter, because the status can lag.
    /// </summary>
    internal static bool EndsControllerRole(Effect effect, KafkaCluster cluster, ObservedState observed) =>
        cluster.Layout.Combined is { Voters: 0 }
        && VoterChange.FindWritten(effect)?.Key is { } key
        && new ClusterIdentity(cluster, "").Brokers is var brokers
        && (key == brokers.StatefulSetKey || key == brokers.ConfigMapKey)
        && CombinedNodes.CountLiveVoters(cluster, observed) > 0;

    /// <summary>Returns why the quorum cannot move as the spec demands, or null if it can.</summary>
    internal static string? FindProblem(KafkaCluster cluster, ObservedState observed)
    {
        var (spec, hasControllers) = (cluster.Spec, CombinedNodes.FindControllers(cluster, observed) is not null);
        if (cluster.Layout.Combined is { Voters: 0 } && spec.Controllers is null)
            return "the brokers have lost the controller role, and cannot get it back; restore spec.controllers";
        if (spec is not { Controllers: { } controllers, Zookeeper: null })
            return null;
        if (cluster.Layout.Combined is not { Voters: > 0 and var voters })
        {
            // The empty controllers would form a new quorum, which knows none of the topics on these volumes.
            return
                !hasControllers
                && FindUsedPvc(cluster, CombinedNodes.Label, observed) is { } retained
                && FindUsedPvc(cluster, "controller", observed) is null
                ? $"PVC {retained.Key.Name} belongs to a former combined node, and no controller has a volume: if that "
                    + "node was still a voter, add spec.controllers only when the cluster is ready; otherwise restore "
                    + "the controllers' volumes, or delete all PVCs of the cluster to start empty"
                : null;
        }

        if (controllers.Storage is null || spec.Brokers.Storage is null)
            return "only combined nodes and controllers with persistent storage can exchange the quorum";
        if (spec.Brokers.Replicas < voters || spec.RetiredBrokers is { Count: > 0 })
            return "the combined nodes are still voters; remove or retire brokers after the controllers have taken over";
        if (CombinedNodes.FindControllers(cluster, observed)?.At("spec", "replicas")?.GetInt32() > controllers.Replicas)
            return "controllers cannot be removed before they have taken over; remove spec.controllers to start again";
        return !hasControllers && PvcsOf(cluster, "controller", observed).FirstOrDefault() is { } leftover
            ? $"PVC {leftover.Key.Name} belongs to earlier controllers, which would form a second quorum; delete it"
            : null;
    }

    /// <summary>Returns whether controllers are about to be created for brokers that have been combined nodes.</summary>
    internal static bool FindsCombinedVolumes(KafkaCluster cluster, ObservedState observed) =>
        cluster.Spec is { Controllers: not null, Zookeeper: null }
        && CombinedNodes.FindControllers(cluster, observed) is null
        && FindUsedPvc(cluster, CombinedNodes.Label, observed) is not null;

    private static KubeObject? FindUsedPvc(KafkaCluster cluster, string role, ObservedState observed) =>
        PvcsOf(cluster, role, observed).FirstOrDefault(pvc => !pvc.IsTerminating && !VolumeClaims.WasNeverBound(pvc));

    private static IEnumerable<KubeObject> PvcsOf(KafkaCluster cluster, string role, ObservedState observed) =>
        LiveMigration.ObjectsOf(cluster, ResourceType.PersistentVolumeClaims, role, observed);
}
