using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Kinds.Clusters.Quorums;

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
        var voters = role.Identity.Cluster.Spec.Controllers?.Replicas ?? 0;
        return role.IsBroker
            && voters > 1
            && SettingFiles.FindLiveLine(role, ServerProperties.BootstrapServers, observed)?.Split(',').Length
                is { } known
            && known < voters
            && voters - Math.Min(known, VoterChange.InitialVoterCount) > voters / 2;
    }
}
