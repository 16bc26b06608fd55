using GitOpsKafka.Core.Kinds.Clusters;

namespace GitOpsKafka.Worker.Clusters.Rolling;

/// <summary>Marks the pods whose template is about to change only in its CPU.</summary>
internal sealed class ResizeMarkStep(IKubernetesApi kubernetes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        var resizes = (run.Change?.Effects ?? []).OfType<ClusterEffect.ResizeNodes>().SelectMany(effect => effect.Pods);
        foreach (var resize in resizes.Where(resize => !resize.IsMarked))
            await kubernetes.ApplyAsync(
                resize.ToRevisionPatch(resize.Mark),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
        return new ClusterStepResult.Continue();
    }
}
