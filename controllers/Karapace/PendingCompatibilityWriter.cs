using GitOpsKafka.Platform.Kinds.Clusters.Planning;
using GitOpsKafka.Platform.Kinds.Karapace;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Karapace;

/// <summary>Adds and removes the annotation that <see cref="PendingCompatibility"/> reads. Thread-safe.</summary>
internal sealed class PendingCompatibilityWriter(IKubernetesApi kubernetes)
{
    /// <summary>Writes nothing if the annotation is already as requested, or if the registry is new.</summary>
    public async Task SetAsync(
        Resource resource,
        ObservedState observed,
        bool isPending,
        CancellationToken cancellationToken
    )
    {
        if (PendingCompatibility.Exists(resource, observed) == isPending)
            return;
        if (PendingCompatibility.StatefulSetOf(resource, observed) is not { } live)
            return;

        var patch = live.ToAnnotationPatch(PendingSettings.Annotation, isPending ? "true" : null);
        await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken);
    }
}
