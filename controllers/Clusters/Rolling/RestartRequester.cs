using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Rolling;

/// <summary>Adds a pod to the next rolling restart, with all of its safety checks. Thread-safe.</summary>
internal sealed class RestartRequester(IKubernetesApi kubernetes)
{
    /// <param name="reason">A phrase that follows "because of".</param>
    public Task RequestAsync(KubeObject pod, string reason, CancellationToken cancellationToken)
    {
        var annotations = new JsonObject { [NodeAnnotations.RestartReason] = reason };
        var patch = pod.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
        return kubernetes.ApplyAsync(patch, new ApplyOptions(MetadataKeys.VolumeManager), cancellationToken);
    }
}
