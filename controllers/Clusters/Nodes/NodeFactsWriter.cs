using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Clusters.Nodes;

/// <summary>Annotates a pod with the values that <see cref="MissingPodAnnotations"/> lists.</summary>
internal sealed class NodeFactsWriter(IKubernetesApi kubernetes, TimeProvider time, ILogger<NodeFactsWriter> logger)
{
    private readonly MessageDeduplicator _missingRacks = new(time);

    /// <summary>Records for the controllers that their quorum has formed.</summary>
    public Task RecordFormedQuorumAsync(KubeObject formed, CancellationToken cancellationToken) =>
        kubernetes.ApplyAsync(formed, ApplyOptions.WorkerPatch, cancellationToken);

    /// <returns>
    /// False if the Kubernetes node has no rack label. The pod keeps waiting, and the caller must retry.
    /// </returns>
    public async Task<bool> WriteAsync(MissingPodAnnotations missing, CancellationToken cancellationToken)
    {
        var node =
            missing.TopologyKey is null && !missing.NeedsAddresses
                ? null
                : await kubernetes.GetAsync(new ObjectKey(ResourceType.Nodes, "", missing.NodeName), cancellationToken);
        var annotations = new JsonObject();
        SetAnnotation(
            NodeRuntimeAnnotations.Rack,
            missing.TopologyKey is { } label ? FindRack(missing, node, label) : null
        );
        SetAnnotation(NodeRuntimeAnnotations.HostAddresses, missing.NeedsAddresses ? HostAddresses.Of(node) : null);
        SetAnnotation(NodeRuntimeAnnotations.Advertised, missing.Advertised);
        if (annotations.Count > 0)
            await kubernetes.ApplyAsync(
                missing.Pod.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations }),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
        return missing.TopologyKey is null || annotations.ContainsKey(NodeRuntimeAnnotations.Rack);

        // A null would remove the annotation.
        void SetAnnotation(string name, string? value)
        {
            if (value is not null)
                annotations[name] = value;
        }
    }

    private string? FindRack(MissingPodAnnotations missing, KubeObject? node, string label)
    {
        if (node?.Label(label) is { Length: > 0 } rack)
        {
            _missingRacks.Clear(missing.Pod);
            return rack;
        }

        if (_missingRacks.IsNew(missing.Pod, $"{missing.NodeName} {label}"))
            logger.NodeHasNoRack(missing.Pod.Key.ToString(), missing.NodeName, label);
        return null;
    }
}
