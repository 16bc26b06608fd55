using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;

namespace GitOpsKafka.Worker.Clusters.Scaling;

/// <summary>
/// Records the brokers of a scaling operation in the status before any other write, because they could not be derived
/// after a crash.
/// </summary>
internal sealed class ScalingRecordStep(StatusWriter status) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.MovePartitions>() is not { Scaling: { IsRecorded: false } scaling })
            return new ClusterStepResult.Continue();
        // A migration may have written a record since this pass observed the cluster.
        await status.WriteRecordAsync(
            run.Live!,
            ScalingRecord.Field,
            current => scaling.Record.Merge(ScalingRecord.Of(current)),
            cancellationToken
        );
        return new ClusterStepResult.Replan();
    }
}
