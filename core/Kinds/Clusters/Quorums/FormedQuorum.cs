using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Records in the controllers' ConfigMap that all controllers have become voters. A controller that later starts with
/// an empty volume has lost its data, and must not vote as if it still had the log (docs/decisions/0017). Pure.
/// </summary>
public static class FormedQuorum
{
    /// <summary>
    /// Returns the name of the marker file. It contains the uid of the KafkaCluster, because a recreated cluster may
    /// find the ConfigMap of its predecessor before it has formed its own quorum.
    /// </summary>
    internal static string FileOf(string uid) => $"formed-{uid}";

    /// <summary>Returns whether the marker exists, or is not needed because the storage is ephemeral.</summary>
    internal static bool ProtectsEmptyControllers(KafkaCluster cluster, KubeObject live, ObservedState observed)
    {
        var voters = new ClusterIdentity(cluster, live.Uid).Voters;
        var configMap = observed.Find(voters.ConfigMapKey);
        return voters.Spec.Storage is null || configMap?.At("data", FileOf(live.Uid)) is not null;
    }

    /// <summary>
    /// Creates the marker. Controllers without persistent volumes get none: every restart erases their data, so a node
    /// drain would remove voters faster than the worker can add them again.
    /// </summary>
    /// <returns>The merge patch; null if the quorum has not formed yet or the marker already exists.</returns>
    public static KubeObject? CreateMarker(KafkaCluster cluster, KubeObject live, ObservedState observed)
    {
        cluster = ClusterLayout.AddPoolsTo(cluster, observed);
        var identity = new ClusterIdentity(cluster, live.Uid);
        // A migration leaves its first phase with controllers only after their quorum has formed.
        var hasFormed = identity.Migration is { IsOver: false } migration
            ? migration is { HasControllers: true, Phase: not MigrationPhase.StartingControllers }
            : HasFormed(cluster, live, observed)
                || QuorumGrowth.IsRecreatedAfterGrowth(cluster, observed)
                || NodeSplit.FindsCombinedVolumes(cluster, observed);
        return
            hasFormed
            && observed.Find(identity.Voters.ConfigMapKey) is { } configMap
            && configMap.At("data", FileOf(live.Uid)) is null
            ? configMap.ToApplyPatch(
                "data",
                new JsonObject
                {
                    [FileOf(live.Uid)] =
                        "All controllers have voted. One that starts with an empty volume follows until the "
                        + "worker gives it a vote.\n",
                }
            )
            : null;
    }

    /// <summary>
    /// Returns whether the quorum has formed. The initial voters are listed before they start, so readiness is checked
    /// too: a ready controller has formatted its volume. Controllers that join a single voter or combined nodes wait for
    /// the marker. Combined nodes get it only when their voters change.
    /// </summary>
    private static bool HasFormed(KafkaCluster cluster, KubeObject live, ObservedState observed) =>
        cluster is { Spec.Zookeeper: null, Status: { Voters: not null, QuorumVersion: > 0 } }
        && (cluster.Spec.Controllers ?? cluster.Spec.Brokers).Storage is not null
        && (
            QuorumGrowth.ChangesCombinedVoters(cluster, observed)
            || (
                VoterChange.Plan(cluster, live) is null
                    ? cluster.Spec.Controllers is not null && ClusterNodes.Of(cluster, observed).Voters.Unready.IsEmpty
                    : cluster.Status.Voters is [_]
            )
        );
}
