using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Decides whether brokers must restart to learn of new controllers. A voter knows the other voters from the log, but a
/// broker that has lost the leader queries only the bootstrap servers with which it started. Pure. Source:
/// KafkaRaftClient.pollFollowerAsObserver in Apache Kafka.
/// </summary>
public static class QuorumBootstrap
{
    public const string RestartReason = "the addresses of the new controllers";

    /// <summary>
    /// Returns whether the role is about to get bootstrap servers that its running brokers need. Every broker knows the
    /// first three controllers of its file. That suffices until the other voters can form a majority.
    /// </summary>
    internal static bool NeedsRestart(NodeRoleView role, ObservedState observed)
    {
        var voters = role.Identity.Voters;
        if (
            !role.IsBroker
            || !voters.IsVoter
            || SettingFiles.FindLiveLine(role, ServerProperties.BootstrapServers, observed) is not { } servers
        )
            return false;

        // A combined node finds no leader after its own removal unless it knows the controllers.
        if (NodeSplit.IsInProgress(role.Identity.Cluster))
            return !voters.IsBroker && !servers.Contains($"{voters.PodName(0)}.", StringComparison.Ordinal);
        var (count, known) = (voters.VoterCount, servers.Split(',').Length);
        return !role.IsVoter && known < count && count - Math.Min(known, VoterChange.InitialVoterCount) > count / 2;
    }

    /// <summary>
    /// Returns whether a running broker of the role can be one that <see cref="NeedsRestart"/> has found. After the
    /// ConfigMap is updated, nothing shows which servers a broker knows, so this depends only on the shape of the quorum.
    /// </summary>
    internal static bool MayLackControllers(NodeRoleView role, ObservedState observed)
    {
        var voters = role.Identity.Voters;
        if (!role.IsBroker || !voters.IsVoter)
            return false;
        if (NodeSplit.IsInProgress(role.Identity.Cluster))
            return true;
        var hasMajorityOfLaterVoters = voters.VoterCount - VoterChange.InitialVoterCount > voters.VoterCount / 2;
        return !role.IsVoter && (hasMajorityOfLaterVoters || QuorumGrowth.AwaitsFirstVoter(voters, observed));
    }
}
