using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;

namespace GitOpsKafka.Controllers.Clusters.Rolling;

/// <summary>Adds a pod to the next rolling restart, with all of its safety checks. Thread-safe.</summary>
internal sealed class RestartRequester(IKubernetesApi kubernetes)
{
    /// <param name="reason">A phrase that follows "because of".</param>
    public Task RequestAsync(KubeObject pod, string reason, CancellationToken cancellationToken)
    {
        var patch = pod.ToAnnotationPatch(NodeAnnotations.RestartReason, reason);
        return kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
    }
}
