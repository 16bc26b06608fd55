using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Queries.Clusters;

/// <summary>Decides which failed health checks a first start or a running change explains. Pure.</summary>
internal static class ExpectedOutages
{
    /// <summary>
    /// A change that waits, as for a maintenance window, stays in progress. This limit keeps it from hiding a node
    /// that has failed meanwhile.
    /// </summary>
    private static readonly TimeSpan MaxOutage = TimeSpan.FromMinutes(15);

    /// <summary>The nodes of a new cluster become ready one by one, so its quorum is incomplete at first.</summary>
    public static bool IsPartOfFirstStart(StatusFinding check) =>
        check.Level == StatusLevel.Warning
        || check.Reason is "MajorityLost" or "NoLeader" or "VotersLag" or "VotersMissing";

    /// <summary>
    /// A change takes one node or one rack offline at a time, and moves replicas. That interrupts clients only if the
    /// cluster has too few nodes to tolerate a restart.
    /// </summary>
    public static bool IsPartOfChange(StatusFinding check, KubeObject live, DateTimeOffset now)
    {
        var nodes = NodesOf(live);
        var down = nodes.FindAll(IsDown);
        if (down.Count > 0 && (!CanRestartTogether(down, live) || now - check.Since > MaxOutage))
            return false;

        return check.Reason switch
        {
            "UnderReplicated" or "VotersLag" or "VotersMissing" or "VoterRestarting" or "LogDirsUnknown" => true,
            "MajorityLost" or "NoLeader" or "QuorumSilent" => nodes.Count(node => node.Role != "broker") is 1 or 2,
            "OfflinePartitions" or "NoBrokerReady" or "KafkaUnreachable" => live.Status.Number("desiredBrokers") == 1,
            _ => false,
        };
    }

    public static bool HasNodeDown(KubeObject live) => NodesOf(live).Exists(IsDown);

    private static bool CanRestartTogether(List<NodeStatus> down, KubeObject live)
    {
        if (ClusterGateFacts.AreRestartsPaused(live))
            return false;
        var isOneRack = down.TrueForAll(node => node.Rack is not null && node.Rack == down[0].Rack);
        return down.Count == 1 || (isOneRack && live.At("spec", "rolling", "maxUnavailable") is not null);
    }

    private static bool IsDown(NodeStatus node) => node.State != "Ready";

    private static List<NodeStatus> NodesOf(KubeObject live) =>
        live.Key.Type.Kind == KafkaCluster.KindName ? live.Status.Read<List<NodeStatus>>("nodes") ?? [] : [];
}
