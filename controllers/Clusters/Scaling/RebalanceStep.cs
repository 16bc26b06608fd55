using GitOpsKafka.Controllers.Clusters.Automation;
using GitOpsKafka.Controllers.Clusters.Volumes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>
/// Moves a share of the partitions to new brokers when all nodes are ready, and cancels the remaining moves of a
/// reverted scale-in. It also performs the requested rebalances.
/// </summary>
internal sealed class RebalanceStep(
    PartitionReassigner reassigner,
    VolumeBalancer volumes,
    ScalingAnnotationWriter annotations,
    ClusterRequestWriter requests
) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(
        ClusterRun run,
        ClusterSnapshot snapshot,
        CancellationToken cancellationToken
    )
    {
        var live = snapshot.Observed.Find(run.Desired.Manifest.Key);
        if (
            snapshot.FindEffect<ClusterEffect.MovePartitions>()
            is not { Scaling: null or { Leaving.IsEmpty: true } } moves
        )
        {
            if (live is not null)
                await annotations.RemoveCompletedRebalanceAsync(live, cancellationToken);
            if (live?.Annotation(ClusterRequest.Rebalance.ReasonAnnotation) is not null)
                await requests.RemoveLeftoversAsync(live, ClusterRequest.Rebalance, cancellationToken);
            return new ClusterStepResult.Continue(snapshot);
        }

        try
        {
            var isMovingVolumes = moves.VolumePlans is not null && run.LogDirs.IsThrottled;
            if (
                !isMovingVolumes && await reassigner.AdvanceAsync(run, snapshot, moves, cancellationToken) is { } result
            )
                return result;
            if (
                moves.VolumePlans is { } plans
                && await volumes.AdvanceAsync(run, snapshot, plans, moves.Reason, cancellationToken) is { } wait
            )
                return wait;
        }
        // A requested rebalance can be withdrawn, so it also waits if Kafka rejects the request.
        catch (ServerApiException failure) when (!failure.IsRejection || moves.Scaling is null)
        {
            return new ClusterStepResult.Wait($"Kafka to respond ({failure.Message})");
        }

        if (moves.Scaling is not null)
        {
            await annotations.WriteAsync(live!, value: null, cancellationToken);
            return new ClusterStepResult.Replan();
        }

        // Without the annotation, the moves were only the last batch of a canceled rebalance.
        if (ClusterRequest.Rebalance.ValueIn(live) is not null)
            run.FulfilledRequests.Add(ClusterRequest.Rebalance);
        if (moves.Reason is not null)
            await requests.TryCompleteAsync(live!, ClusterRequest.Rebalance, cancellationToken);
        else
            await annotations.CompleteRebalanceAsync(live!, cancellationToken);
        return new ClusterStepResult.Replan();
    }
}
