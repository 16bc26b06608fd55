using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>
/// Annotates the pods that must restart to load their certificates. The planner then treats them like pods with
/// outdated configuration, and they restart in order, one at a time. A replacement pod does not have the annotation.
/// Thread-safe.
/// </summary>
internal sealed class CertificateRestartAnnotator(
    IKubernetesApi kubernetes,
    ILogger<CertificateRestartAnnotator> logger
)
{
    public const string Reason = "the certificate it was started with";

    /// <param name="pods">The names of the pods that must restart.</param>
    /// <param name="observed">Contains the pods.</param>
    public async Task AnnotateAsync(
        ResourceKey cluster,
        ImmutableArray<string> pods,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        foreach (var name in pods)
        {
            if (
                observed.Find(new ObjectKey(ResourceType.Pods, cluster.Namespace, name)) is not { } pod
                || PodRestartOperation.FindWorkerReason(pod) is not null
            )
                continue;
            await kubernetes.RequestRestartAsync(pod, Reason, cancellationToken);
            logger.CertificateRestartRequested(name, cluster);
        }
    }
}
