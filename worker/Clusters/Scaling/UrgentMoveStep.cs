using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Performs the partition moves that must not wait until all nodes are ready, because that may never happen: the drain
/// of a broker that is down or whose restart would lose a deleted PVC, and any move that needs none of the nodes on a
/// lost machine.
/// </summary>
internal sealed class UrgentMoveStep(RebalanceStep rebalance) : IClusterStep
{
    public Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        // If a broker that must receive replicas is down too, a later step may have to restart it first.
        var isDue =
            run.FindEffect<ClusterEffect.MovePartitions>() is { UnavailableBrokers.IsEmpty: true } moves
            && (
                run.Nodes.AwaitsOnlyLostMachines
                || DrainsUnreadyBroker(moves, run.Nodes)
                || DrainsDeletedPvc(run, moves)
            )
            && !AwaitsRepair(run);
        return isDue
            ? rebalance.ExecuteAsync(run, cancellationToken)
            : Task.FromResult<ClusterStepResult>(new ClusterStepResult.Continue());
    }

    private static bool DrainsUnreadyBroker(ClusterEffect.MovePartitions moves, ClusterNodes nodes) =>
        moves.Scaling is null
        && moves.Request.Drain.Any(id =>
            !nodes.Nodes.Any(node => node.IsBroker && node.NodeId == id && node.Pod.IsReady)
        );

    private static bool DrainsDeletedPvc(ClusterRun run, ClusterEffect.MovePartitions moves)
    {
        var shutdown = NodeShutdown.Of(run.Live, run.Observed);
        return moves.Scaling is null
            && run.Nodes.Nodes.Any(node =>
                moves.Request.Drain.Contains(node.NodeId) && shutdown.LosesVolumes(node.Pod.Name)
            );
    }

    /// <summary>
    /// Returns whether a restart may bring a node back. The drain must not delay it, because that node may have the
    /// only replica to copy from.
    /// </summary>
    private static bool AwaitsRepair(ClusterRun run) =>
        run.FindEffect<ClusterEffect.RestartNodes>() is { } restarts
        && run.Nodes.Nodes.Any(node =>
            node.Pod is { IsReady: false, IsMachineNotReady: false, IsTerminating: false }
            && restarts.Pods.Contains(node.Pod.Name)
        );
}
