using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>Writes the annotation <see cref="MetadataKeys.DeleteAt"/>.</summary>
internal static class Deadlines
{
    /// <param name="value">Null to remove the annotation.</param>
    public static Task<KubeObject> SetDeadlineAsync(
        this IKubernetesApi kubernetes,
        KubeObject live,
        string? value,
        CancellationToken cancellationToken
    ) =>
        kubernetes.ApplyAsync(
            live.ToAnnotationPatch(MetadataKeys.DeleteAt, value),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );
}
