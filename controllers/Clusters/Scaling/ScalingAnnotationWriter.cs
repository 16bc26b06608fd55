using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>Writes the <see cref="MetadataKeys.Scaling"/> annotation on live KafkaClusters. Thread-safe.</summary>
internal sealed class ScalingAnnotationWriter(IKubernetesApi kubernetes)
{
    /// <param name="value">The value of the annotation; null to remove it when all data has been moved.</param>
    public Task WriteAsync(KubeObject live, string? value, CancellationToken cancellationToken) =>
        kubernetes.ApplyAsync(
            live.ToAnnotationPatch(MetadataKeys.Scaling, value),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );
}
