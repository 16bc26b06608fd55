using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Keeps the controllers that join a single one from forming a second quorum. Their template lists them as initial
/// voters, so they may start only with the marker of <see cref="FormedQuorum"/>, which overrides that list. Pure. See
/// decision 0017.
/// </summary>
public static class QuorumGrowth
{
    public const string WaitReason =
        "the current voters to form their quorum before others start; if they cannot, revert the change of the voters";

    /// <summary>The StatefulSet controller creates the PVCs of a new cluster within this time.</summary>
    private static readonly TimeSpan CreationSpread = TimeSpan.FromSeconds(10);

    /// <summary>Returns whether an effect would start new controllers before the marker exists.</summary>
    public static bool MustDefer(Effect effect, KafkaCluster cluster, ObservedState observed)
    {
        if (
            cluster.Spec.Zookeeper is not null
            || VoterChange.FindWritten(effect)?.Key is not { } key
            || key.Type != ResourceType.StatefulSets
        )
            return false;
        cluster = ClusterLayout.AddPoolsTo(cluster, observed);
        var voters = new ClusterIdentity(cluster, "").Voters;
        var changesCombined =
            ChangesCombinedVoters(cluster, observed) || NodeSplit.FindsCombinedVolumes(cluster, observed);
        return key == voters.StatefulSetKey
            && (changesCombined || voters.VoterCount >= VoterChange.InitialVoterCount)
            && observed.Find(ResourceKinds.ObjectOf(cluster.Key)) is { } live
            && (
                changesCombined
                || live.Status.Voters is [_]
                || HasFewInitialVoters(observed.Find(key)?.At("spec", "template", "spec"))
                || IsRecreatedAfterGrowth(cluster, observed)
            )
            && !FormedQuorum.ProtectsEmptyControllers(cluster, live, observed);
    }

    /// <summary>Returns whether combined nodes are about to get another list of initial voters, or controllers.</summary>
    /// <param name="cluster">The desired cluster with its layout.</param>
    internal static bool ChangesCombinedVoters(KafkaCluster cluster, ObservedState observed) =>
        new ClusterIdentity(cluster, "").Voters is { IsBroker: true } voters
            ? CombinedNodes.CountLiveVoters(cluster, observed) is { } current && current != voters.VoterCount
            : NodeSplit.IsInProgress(cluster);

    /// <summary>Returns whether the first controller of a grown quorum has yet to restart.</summary>
    internal static bool AwaitsFirstController(KafkaCluster cluster, ObservedState observed) =>
        cluster.Spec.Controllers?.Replicas >= VoterChange.InitialVoterCount
        && AwaitsFirstVoter(new ClusterIdentity(cluster, "").Voters, observed);

    /// <summary>Returns whether the first controller or combined node of a grown quorum has yet to restart.</summary>
    internal static bool AwaitsFirstVoter(NodeRoleView voters, ObservedState observed) =>
        voters.VoterCount >= VoterChange.InitialVoterCount
        && HasFewInitialVoters(observed.Find(voters.Identity.Key(ResourceType.Pods, voters.PodName(0)))?.At("spec"));

    /// <summary>
    /// Returns whether a new cluster finds the volumes of one that had grown. The later volumes may still be empty, so
    /// it needs the marker before its first start.
    /// </summary>
    internal static bool IsRecreatedAfterGrowth(KafkaCluster cluster, ObservedState observed) =>
        FindRetainedVolumes(cluster, observed) is [(0, var first), .. var others]
        && others.Count > 0
        && others.TrueForAll(other => CreationOf(other.Pvc) - CreationOf(first) > CreationSpread);

    /// <summary>Blocks a recreated cluster whose empty controllers would outvote the one that has the metadata.</summary>
    internal static BlockReason? CheckRetainedVolumes(KafkaCluster cluster, ObservedState observed) =>
        FindRetainedVolumes(cluster, observed) is [var (only, volume)]
        && !WasCreatedWithUnboundVolumes(volume, cluster, observed)
        && observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.Voters is null
            ? new BlockReason(
                "VoterChange",
                $"only {new ClusterIdentity(cluster, "").Voters.PodName(only)} has a volume, and the empty controllers "
                    + "could form a quorum without its metadata: if it was the only controller, set "
                    + $"spec.{(cluster.Spec.Controllers is null ? "brokers" : "controllers")}.replicas to 1 until the cluster is ready; otherwise restore the other volumes, "
                    + "or delete all PVCs of the cluster to start empty"
            )
            : null;

    /// <summary>Returns whether the other initial voters never had a volume, so that no quorum can have formed.</summary>
    private static bool WasCreatedWithUnboundVolumes(KubeObject bound, KafkaCluster cluster, ObservedState observed)
    {
        var role = new ClusterIdentity(cluster, "").Voters;
        var unbound =
            from ordinal in Enumerable.Range(0, VoterChange.InitialVoterCount)
            let pvc = observed.Find(role.PvcKey(role.Spec.Storage!.Volumes[0].Id, ordinal))
            where pvc is not null && VolumeClaims.WasNeverBound(pvc)
            select (CreationOf(pvc) - CreationOf(bound))?.Duration();
        return unbound.Any(distance => distance <= CreationSpread);
    }

    /// <summary>Returns a bound PVC of each initial voter that has one; none if the StatefulSet exists.</summary>
    private static List<(int Ordinal, KubeObject Pvc)> FindRetainedVolumes(KafkaCluster cluster, ObservedState observed)
    {
        var role = new ClusterIdentity(cluster, "").Voters;
        if (
            role is not { VoterCount: >= VoterChange.InitialVoterCount, Spec.Storage: { } storage }
            || cluster.Spec.Zookeeper is not null
            || observed.Find(role.StatefulSetKey) is not null
        )
            return [];
        return
        [
            .. from ordinal in Enumerable.Range(0, VoterChange.InitialVoterCount)
            let pvc = storage
                .Volumes.Select(volume => observed.Find(role.PvcKey(volume.Id, ordinal)))
                .FirstOrDefault(found => !VolumeClaims.WasNeverBound(found) && !found!.IsTerminating)
            where pvc is not null
            select (ordinal, pvc),
        ];
    }

    private static DateTimeOffset? CreationOf(KubeObject pvc) =>
        pvc.At("metadata", "creationTimestamp")?.GetDateTimeOffset();

    private static bool HasFewInitialVoters(JsonElement? podSpec) =>
        CombinedNodes.CountInitialVoters(podSpec) < VoterChange.InitialVoterCount;
}
