using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Operations;
using GitOpsKafka.Worker.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Moves a share of the partitions to new brokers when all nodes are ready, and cancels the remaining moves of a
/// reverted scale-in. It also performs the requested rebalances.
/// </summary>
internal sealed class RebalanceStep(
    PartitionReassigner reassigner,
    VolumeBalancer volumes,
    StatusWriter status,
    ClusterOperations operations
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.MovePartitions>() is not { Scaling: null or { Leaving.IsEmpty: true } } moves)
            return new ClusterStepResult.Continue();

        // Without a request, the moves are only the last batch of a canceled rebalance.
        var operation = moves.Scaling is null ? operations.Find(run, ClusterRequest.Rebalance).FirstOrDefault() : null;
        try
        {
            var isMovingVolumes = moves.VolumePlans is not null && run.LogDirs.IsThrottled;
            if (
                !isMovingVolumes
                && await reassigner.AdvanceAsync(run, moves, operation, cancellationToken) is { } result
            )
                return result;
            if (
                moves.VolumePlans is { } plans
                && await volumes.AdvanceAsync(run, plans, operation!, cancellationToken) is { } wait
            )
                return wait;
        }
        // A requested rebalance can be withdrawn, so it also waits if Kafka rejects the request.
        catch (ServerApiException failure) when (!failure.IsRejection || moves.Scaling is null)
        {
            return new ClusterStepResult.Wait($"Kafka to respond ({failure.Message})");
        }

        if (moves.Scaling is not null)
            await status.WriteRecordAsync(run.Live!, ScalingRecord.Field, _ => null, cancellationToken);
        else if (operation is not null)
            await operation.CompleteAsync(cancellationToken);
        return new ClusterStepResult.Replan();
    }
}
