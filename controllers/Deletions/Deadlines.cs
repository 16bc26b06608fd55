using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>Writes the annotation <see cref="MetadataKeys.DeleteAt"/>.</summary>
internal static class Deadlines
{
    private static readonly ApplyOptions Options = new(MetadataKeys.DelayManager);

    /// <param name="value">Null to release the annotation.</param>
    public static Task<KubeObject> SetDeadlineAsync(
        this IKubernetesApi kubernetes,
        KubeObject live,
        string? value,
        CancellationToken cancellationToken
    )
    {
        var metadata = new JsonObject();
        if (value is not null)
            metadata["annotations"] = new JsonObject { [MetadataKeys.DeleteAt] = value };
        return kubernetes.ApplyAsync(live.ToApplyPatch("metadata", metadata), Options, cancellationToken);
    }
}
