using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>
/// Records the broker counts of a scaling operation in an annotation before any other write, because they could not be
/// derived after a crash.
/// </summary>
internal sealed class ScalingAnnotationStep(IKubernetesApi kubernetes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.MovePartitions>() is not { Scaling: { IsRecorded: false } scaling })
            return new ClusterStepResult.Continue();
        await kubernetes.AnnotateAsync(run.Live!, MetadataKeys.Scaling, scaling.Record.ToString(), cancellationToken);
        return new ClusterStepResult.Replan();
    }
}
