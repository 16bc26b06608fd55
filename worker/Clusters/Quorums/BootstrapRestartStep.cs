using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Quorums;

/// <summary>
/// Records the restarts of <see cref="QuorumBootstrap"/> on the pods, whose template does not change.
/// </summary>
internal sealed class BootstrapRestartStep(IKubernetesApi kubernetes) : IClusterStep
{
    public async Task<ClusterStepResult> ExecuteAsync(ClusterRun run, CancellationToken cancellationToken)
    {
        if (run.FindEffect<ClusterEffect.RestartNodes>() is not { } effect)
            return new ClusterStepResult.Continue();
        var unmarked = effect
            .Pods.Where(effect.LackingControllers.Contains)
            .Select(name => run.Observed.Find(new ObjectKey(ResourceType.Pods, run.Cluster.Key.Namespace, name))!)
            .Where(pod => !pod.IsTerminating && PodRestartOperation.FindWorkerReason(pod) is null)
            .ToList();
        foreach (var pod in unmarked)
            await kubernetes.RequestRestartAsync(pod, QuorumBootstrap.RestartReason, cancellationToken);
        return unmarked.Count == 0 ? new ClusterStepResult.Continue() : new ClusterStepResult.Replan();
    }
}
