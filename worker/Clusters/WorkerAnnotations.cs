using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>Writes the annotations in which the worker keeps state on clusters, pods and PVCs.</summary>
internal static class WorkerAnnotations
{
    /// <param name="value">Null to remove the annotation.</param>
    public static Task AnnotateAsync(
        this IKubernetesApi kubernetes,
        KubeObject live,
        string name,
        string? value,
        CancellationToken cancellationToken
    ) => kubernetes.ApplyAsync(live.ToAnnotationPatch(name, value), ApplyOptions.WorkerPatch, cancellationToken);

    /// <summary>
    /// Adds a pod to the next rolling restart, with all of its safety checks. The mark replaces the value of a user, who
    /// could cancel that request.
    /// </summary>
    /// <param name="reason">A phrase that follows "because of".</param>
    public static async Task RequestRestartAsync(
        this IKubernetesApi kubernetes,
        KubeObject pod,
        string reason,
        CancellationToken cancellationToken
    )
    {
        // A patch takes over a field only if it changes the value.
        if (
            pod.Annotation(NodeAnnotations.RestartReason) == reason
            && PodRestartOperation.FindWorkerReason(pod) is null
        )
            await kubernetes.AnnotateAsync(pod, NodeAnnotations.RestartReason, value: null, cancellationToken);
        await kubernetes.AnnotateAsync(pod, NodeAnnotations.RestartReason, reason, cancellationToken);
    }
}
