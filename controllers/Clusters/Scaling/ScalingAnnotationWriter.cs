using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Scaling;

/// <summary>Writes the <see cref="MetadataKeys.Scaling"/> annotation on live KafkaClusters. Thread-safe.</summary>
internal sealed class ScalingAnnotationWriter(IKubernetesApi kubernetes)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.ScalingManager);

    /// <param name="value">The value of the annotation; null to remove it when all data has been moved.</param>
    public Task WriteAsync(KubeObject live, string? value, CancellationToken cancellationToken)
    {
        var metadata = new JsonObject();
        if (value is not null)
            metadata["annotations"] = new JsonObject { [MetadataKeys.Scaling] = value };
        return kubernetes.ApplyAsync(live.ToApplyPatch("metadata", metadata), Options, cancellationToken);
    }
}
