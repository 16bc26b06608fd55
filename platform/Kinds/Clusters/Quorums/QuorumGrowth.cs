using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quorums;

/// <summary>
/// Keeps the controllers that join a single one from forming a second quorum. Their template lists them as initial
/// voters, so they may start only with the marker of <see cref="FormedQuorum"/>, which overrides that list. Pure. See
/// decision 0017.
/// </summary>
public static class QuorumGrowth
{
    public const string WaitReason =
        "the single controller to form its quorum before others start; if it cannot, revert spec.controllers.replicas";

    /// <summary>Returns whether an effect would start new controllers before the marker exists.</summary>
    public static bool MustDefer(Effect effect, KafkaCluster cluster, ObservedState observed)
    {
        if (cluster.Spec is not { Controllers.Replicas: >= VoterChange.InitialVoterCount, Zookeeper: null })
            return false;
        var key = new ClusterIdentity(cluster, "").Voters.StatefulSetKey;
        return VoterChange.FindWritten(effect)?.Key == key
            && observed.Find(ResourceKinds.ObjectOf(cluster.Key)) is { } live
            && (live.Status.Voters?.Count() == 1 || HasFewInitialVoters(observed.Find(key)))
            && !FormedQuorum.ProtectsEmptyControllers(cluster, live, observed);
    }

    /// <summary>Blocks a recreated cluster whose empty controllers would outvote the one that has the metadata.</summary>
    internal static BlockReason? CheckRetainedVolumes(KafkaCluster cluster, ObservedState observed)
    {
        var role = new ClusterIdentity(cluster, "").Voters;
        if (
            cluster.Spec is not { Controllers: { Replicas: >= VoterChange.InitialVoterCount, Storage: { } storage } }
            || cluster.Spec.Zookeeper is not null
            || observed.Find(role.StatefulSetKey) is not null
            || observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.Voters is not null
            || Enumerable.Range(0, VoterChange.InitialVoterCount).Where(HasVolume).ToList() is not [var only]
        )
            return null;
        return new BlockReason(
            "VoterChange",
            $"only {role.PodName(only)} has a volume, and the empty controllers could form a quorum without its "
                + "metadata: if it was the only controller, set spec.controllers.replicas to 1 until the cluster is "
                + "ready; otherwise restore the other volumes, or delete all PVCs of the cluster to start empty"
        );

        bool HasVolume(int ordinal) =>
            storage.Volumes.Any(volume => observed.Find(role.PvcKey(volume.Id, ordinal)) is { IsTerminating: false });
    }

    private static bool HasFewInitialVoters(KubeObject? statefulSet)
    {
        var lists =
            from container in (statefulSet?.At("spec", "template", "spec", "containers")).Items()
            from variable in container.At("env").Items()
            where variable.Text("name") == PodRenderer.FormatArguments
            select variable.Text("value") ?? "";
        return lists.Any(list => list.Split(',').Length < VoterChange.InitialVoterCount);
    }
}
