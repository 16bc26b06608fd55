using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Planning;

/// <summary>
/// Blocks the changes of a cluster that would lose data or that Kubernetes would reject, so that they are never partly
/// applied.
/// </summary>
internal static class ClusterGuards
{
    /// <summary>Returns the reason why the change is blocked, or null if it is allowed.</summary>
    /// <param name="previous">
    /// The previous spec of the cluster; null if there is none. Voters are counted from this spec, because the replica
    /// count of the StatefulSet may be drift, and reverting drift is allowed.
    /// </param>
    public static BlockReason? Check(
        KafkaCluster cluster,
        ClusterObjects objects,
        ObservedState observed,
        KafkaCluster? previous
    )
    {
        var identity = new ClusterIdentity(cluster, "");
        return MigrationGuard.Check(cluster, previous, observed)
            ?? PoolGuard.Check(cluster, observed)
            ?? VolumeGuard.Check(identity, observed)
            ?? CheckVolumeExpansion(objects.Pvcs, observed)
            ?? SecurityGuard.Check(cluster, previous, observed)
            ?? CheckNewOAuthListeners(cluster, previous, observed)
            ?? (
                NodeSplit.FindProblem(cluster, observed) is { } problem ? new BlockReason("VoterChange", problem) : null
            )
            ?? CheckVoterCount(identity, previous, observed)
            ?? QuorumGrowth.CheckRetainedVolumes(cluster, observed)
            ?? CheckDowngrade(cluster, observed);
    }

    /// <summary>
    /// Blocks an expansion that the storage class does not allow. If the storage class was not observed, Kubernetes
    /// rejects the expansion instead.
    /// </summary>
    private static BlockReason? CheckVolumeExpansion(ImmutableArray<PvcExpansion> pvcs, ObservedState observed)
    {
        if (pvcs.FirstOrDefault(pvc => pvc.NeedsResizeRequest && CannotExpand(pvc, observed)) is not { } notExpandable)
            return null;
        var problem = notExpandable.StorageClass is { } name
            ? $"storage class {name} does not allow volume expansion ({notExpandable}): "
                + "set allowVolumeExpansion: true on the class if its driver supports it, or revert the change "
                + "to spec.*.storage"
            : $"PVC {notExpandable.Pvc.Name} has no storage class, so it cannot be expanded; "
                + "revert the change to spec.*.storage";
        return new BlockReason("VolumesCannotGrow", problem);
    }

    private static bool CannotExpand(PvcExpansion pvc, ObservedState observed) =>
        pvc.StorageClass is null || new LiveRelatedResources(observed).AllowsVolumeExpansion(pvc.StorageClass) == false;

    /// <summary>Blocks a new OAuth listener while a token could have the name of an internal super user.</summary>
    private static BlockReason? CheckNewOAuthListeners(
        KafkaCluster cluster,
        KafkaCluster? previous,
        ObservedState observed
    )
    {
        if (previous is null || PrincipalIsolation.FindUnfinishedPhase(cluster, observed) is null)
            return null;
        var added = PrincipalIsolation
            .OAuthListenersOf(cluster)
            .Except(PrincipalIsolation.OAuthListenersOf(previous), StringComparer.Ordinal);
        return added.FirstOrDefault() is { } listener
            ? new BlockReason(
                "InternalPrincipalsChange",
                $"a token on listener {listener} could name an internal super user: remove the listener, "
                    + PrincipalIsolation.Remedy
            )
            : null;
    }

    private static BlockReason? CheckVoterCount(
        ClusterIdentity identity,
        KafkaCluster? previous,
        ObservedState observed
    )
    {
        if (previous is null || identity.Migration is { IsOver: false })
            return null;
        var (cluster, voters) = (identity.Cluster, identity.Voters);
        var desired = voters.IsBroker ? voters.VoterCount : voters.Spec.Replicas;
        var current = CountVoters(identity, previous, observed) ?? desired;
        if (current == desired && !NodeSplit.IsInProgress(cluster))
            return null;
        if (identity.UsesZooKeeper)
            return new BlockReason(
                "VoterChange",
                $"the ensemble has {current} ZooKeeper servers, but the manifest specifies {desired}; "
                    + "servers of a running ensemble cannot be added or removed yet"
            );
        if (voters.IsBroker ? voters.Spec.Storage is null : VoterChange.NeedsStorage(voters.Spec, current))
            return new BlockReason(
                "VoterChange",
                $"the quorum has {current} voters, but the manifest specifies {desired}; without persistent storage, "
                    + (
                        voters.IsBroker
                            ? "combined nodes cannot gain or lose votes: revert the change to spec.brokers.replicas"
                            : $"a quorum cannot be resized from or to fewer than {VoterChange.InitialVoterCount} "
                                + "voters: revert the change to spec.controllers.replicas"
                    )
                    + ", or create a new cluster"
            );
        return observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.QuorumVersion == 0
            ? new BlockReason(
                "StaticQuorum",
                $"kraft.version of the cluster is 0, so its {current} voters form a static quorum and "
                    + "cannot change; upgrade kraft.version with kafka-features.sh, or revert the change to "
                    + (voters.IsBroker ? "spec.brokers.replicas" : "spec.controllers.replicas")
            )
            : null;
    }

    /// <returns>Null if the voters have not been created yet.</returns>
    private static int? CountVoters(ClusterIdentity identity, KafkaCluster previous, ObservedState observed)
    {
        // The revert of a migration that has not begun follows a spec without ZooKeeper servers.
        if (identity.UsesZooKeeper && previous.Spec.Zookeeper is null)
            return LiveMigration.CountServers(identity.Cluster, observed);
        return identity.Brokers.IsVoter
            ? CombinedNodes.CountLiveVoters(identity.Cluster, observed)
            : (previous.Spec.Controllers ?? previous.Spec.Zookeeper)?.Replicas;
    }

    /// <summary>
    /// Blocks a version that cannot read the metadata, because its nodes would not start. The check also runs if the
    /// version is unchanged, because a worker that resumes a change calls it too.
    /// </summary>
    private static BlockReason? CheckDowngrade(KafkaCluster cluster, ObservedState observed)
    {
        var live = observed.Find(ResourceKinds.ObjectOf(cluster.Key));
        var metadata = live?.Status.MetadataVersion;
        if (
            KafkaVersions.Find(cluster.Spec.Version) is not { } desired
            || !MetadataSupport.IsTooNew(desired, metadata, ObservedReleases.Of(live))
        )
            return null;
        var verb = desired.IsKnown ? "cannot" : "is not known to";
        return new BlockReason(
            "MetadataTooNew",
            $"the metadata version is {metadata}, which Kafka {desired.Text} {verb} read: "
                + "a finalized upgrade cannot be rolled back; revert the change to spec.version"
        );
    }
}
