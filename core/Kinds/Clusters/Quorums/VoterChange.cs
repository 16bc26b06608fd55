using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Topology;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Determines from the quorum in the status which controllers must be added or removed as voters. Pure.
/// </summary>
public static class VoterChange
{
    /// <summary>The largest number of initial voters. For a smaller quorum, see <see cref="QuorumGrowth"/>.</summary>
    public const int InitialVoterCount = 3;

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <returns>Null if nothing must change, or if the voters are not known.</returns>
    internal static ClusterEffect.ChangeVoters? Plan(KafkaCluster cluster, KubeObject? live)
    {
        if (DesiredVoters(cluster) is not { } desiredIds || live?.Status.Voters is not { } voters)
            return null;
        ImmutableArray<int> toAdd = [.. desiredIds.Except(voters)];
        ImmutableArray<int> toRemove = [.. voters.Except(desiredIds).OrderDescending()];
        return toAdd.IsEmpty && toRemove.IsEmpty ? null : new ClusterEffect.ChangeVoters(toAdd, toRemove);
    }

    /// <summary>
    /// Returns whether the effect must wait because it would remove controllers. They are kept until Kafka confirms
    /// that none of them is a voter, because they would otherwise count as failed voters. The status is not enough,
    /// because it can lag.
    /// </summary>
    /// <param name="isRemovalConfirmed">Whether Kafka has confirmed that.</param>
    public static bool MustDefer(
        Effect effect,
        KafkaCluster cluster,
        ObservedState observed,
        bool isRemovalConfirmed
    ) =>
        !isRemovalConfirmed
        && FindWritten(effect) is { } desired
        && (
            NodeSplit.EndsControllerRole(effect, ClusterLayout.AddPoolsTo(cluster, observed), observed)
            || (
                cluster.Spec is { Controllers: { } controllers, Zookeeper: null }
                && desired.Key == new ClusterIdentity(cluster, "").Voters.StatefulSetKey
                && observed.Find(desired.Key)?.At("spec", "replicas")?.GetInt32() > controllers.Replicas
            )
        );

    /// <summary>Returns whether an effect removes combined nodes, which Kafka must first confirm not to be voters.</summary>
    public static bool EndsCombinedNodes(Effect effect, KafkaCluster cluster) =>
        effect is ClusterEffect.EndBrokers
        && DesiredVoters(cluster) is not null
        && new ClusterIdentity(cluster, "").Voters.IsBroker;

    /// <summary>Returns the ids of the desired voters in ascending order.</summary>
    /// <returns>Null with ZooKeeper, and for combined nodes without storage, whose votes never change.</returns>
    internal static ImmutableArray<int>? DesiredVoters(KafkaCluster cluster) =>
        cluster.Spec is { Zookeeper: null } and ({ Controllers: not null } or { Brokers.Storage: not null })
        && new ClusterIdentity(cluster, "").Voters is var voters
            ? [.. Enumerable.Range(voters.IdOffset, cluster.Spec.Controllers?.Replicas ?? voters.VoterCount)]
            : null;

    /// <summary>Returns whether a resize involves a small quorum that no marker can protect.</summary>
    internal static bool NeedsStorage(NodeRole controllers, int previousCount) =>
        controllers.Storage is null
        && controllers.Replicas != previousCount
        && Math.Min(controllers.Replicas, previousCount) < InitialVoterCount;

    internal static KubeObject? FindWritten(Effect effect) =>
        effect switch
        {
            Effect.ApplyObject apply => apply.Desired,
            Effect.ReplaceObject replace => replace.Desired,
            _ => null,
        };
}
