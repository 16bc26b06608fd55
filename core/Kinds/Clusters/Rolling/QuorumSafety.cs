using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;

namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>Decides from the reported state of the KRaft quorum whether a node can restart safely. Pure.</summary>
internal static class QuorumSafety
{
    /// <summary>
    /// The lag up to which a voter counts as caught up. A follower fetches from the leader twice a second, and it
    /// starts an election if it has not fetched for this long. Source: Kafka's controller.quorum.fetch.timeout.ms.
    /// </summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(2);

    public static bool HasCaughtUp(VoterView voter) => voter.SinceCaughtUp <= MaxLag;

    /// <summary>
    /// Checks the quorum before a node restarts. A broker that is not a voter also waits for a leader, because without
    /// a leader its partitions cannot fail over and it cannot register again.
    /// </summary>
    /// <param name="nodes">All nodes of the cluster, which provide the pod names.</param>
    /// <param name="quorum">Null with ZooKeeper, which has no KRaft quorum.</param>
    /// <returns>What the restart must wait for, or null if the node can restart.</returns>
    public static string? WaitReason(
        ClusterNode node,
        ImmutableArray<ClusterNode> nodes,
        Observed<QuorumView>? quorum
    ) =>
        quorum switch
        {
            null when !node.IsVoter => null,
            Observed<QuorumView>.Known { Value.Leader: null } => "the quorum to have a leader",
            Observed<QuorumView>.Known { Value.Voters: var voters } => node.IsVoter
                ? MissingVotersWaitReason(node, nodes, voters) ?? WaitReason(node, nodes, voters)
                : null,
            _ => "the quorum to report its "
                + $"state{(quorum is Observed<QuorumView>.Unknown unknown ? $" ({unknown.Reason})" : "")}",
        };

    /// <summary>
    /// Returns whether voters are missing or lagging, and the given number of further losses would leave no majority of
    /// the desired voters.
    /// </summary>
    public static bool LacksHeadroom(QuorumView quorum, int controllers, int losses)
    {
        var caughtUp = quorum.Voters.Count(HasCaughtUp);
        return caughtUp < controllers && caughtUp - losses <= controllers / 2;
    }

    /// <summary>
    /// Waits for missing voters. Two voters that remain of a larger quorum are not a small quorum but one under repair:
    /// the worker adds the others again, independently of restarts. Combined nodes count unless controllers replace them.
    /// </summary>
    private static string? MissingVotersWaitReason(
        ClusterNode node,
        ImmutableArray<ClusterNode> nodes,
        ImmutableArray<VoterView> voters
    )
    {
        var ids = voters.Select(voter => voter.Id).ToHashSet();
        var areCombined = !nodes.Any(other => other is { IsVoter: true, IsBroker: false });
        var controllers = nodes.Where(other => other.IsVoter && other.IsBroker == areCombined).ToList();
        return
            ids.Count < VoterChange.InitialVoterCount
            && controllers.Count >= VoterChange.InitialVoterCount
            && ids.Contains(node.NodeId)
            ? $"{string.Join(", ", controllers.Where(other => !ids.Contains(other.NodeId)).Select(other => other.Pod.Name))} "
                + $"to join the voters so that {node.Pod.Name} can restart safely"
            : null;
    }

    /// <summary>
    /// Requires that a majority of all voters is caught up without the node. A quorum of one or two voters cannot keep
    /// a majority, so only the other voter must be caught up, which prevents data loss while the metadata is
    /// unavailable. A controller that is not listed as a voter may have been added since, so it is treated like any
    /// voter.
    /// </summary>
    private static string? WaitReason(
        ClusterNode node,
        ImmutableArray<ClusterNode> nodes,
        ImmutableArray<VoterView> voters
    )
    {
        var others = voters.Where(voter => voter.Id != node.NodeId).ToList();
        var lagging = others.Where(voter => !HasCaughtUp(voter)).ToList();
        var needed = Math.Min((voters.Length / 2) + 1, voters.Length - 1);
        return Math.Min(others.Count, voters.Length - 1) - lagging.Count >= needed
            ? null
            : $"{string.Join(", ", lagging.Select(voter => NameOf(voter, nodes)))} to catch up with the "
                + $"quorum, which needs a majority without {node.Pod.Name}";
    }

    private static string NameOf(VoterView voter, ImmutableArray<ClusterNode> nodes) =>
        nodes.FirstOrDefault(node => node.IsVoter && node.NodeId == voter.Id)?.Pod.Name ?? $"controller {voter.Id}";
}
