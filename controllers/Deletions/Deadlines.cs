using System.Text.Json.Nodes;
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

    /// <summary>Writes a deadline that was computed from the present one, so that it overwrites no postponement.</summary>
    /// <exception cref="KubernetesApiException">A conflict shows that the resource has changed.</exception>
    public static Task<KubeObject> ReplaceDeadlineAsync(
        this IKubernetesApi kubernetes,
        KubeObject live,
        string value,
        CancellationToken cancellationToken
    )
    {
        var metadata = new JsonObject
        {
            ["resourceVersion"] = live.ResourceVersion,
            ["annotations"] = new JsonObject { [MetadataKeys.DeleteAt] = value },
        };
        return kubernetes.ApplyAsync(
            live.ToApplyPatch("metadata", metadata),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );
    }
}
