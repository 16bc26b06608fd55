using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Worker.Clusters.Nodes;

/// <summary>Annotates a pod with the values that <see cref="MissingPodAnnotations"/> lists.</summary>
internal sealed class NodeFactsWriter(IKubernetesApi kubernetes)
{
    /// <summary>Records for the controllers that their quorum has formed.</summary>
    public Task RecordFormedQuorumAsync(KubeObject formed, CancellationToken cancellationToken) =>
        kubernetes.ApplyAsync(formed, ApplyOptions.WorkerPatch, cancellationToken);

    /// <returns>
    /// False if the Kubernetes node has no rack label. The pod keeps waiting, and the caller must retry.
    /// </returns>
    public async Task<bool> WriteAsync(MissingPodAnnotations missing, CancellationToken cancellationToken)
    {
        var annotations = new JsonObject();
        if (missing.TopologyKey is { } label && await FindRackAsync(missing, label, cancellationToken) is { } rack)
            annotations[NodeRuntimeAnnotations.Rack] = rack;
        if (missing.Advertised is not null)
            annotations[NodeRuntimeAnnotations.Advertised] = missing.Advertised;
        if (annotations.Count > 0)
            await kubernetes.ApplyAsync(
                missing.Pod.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations }),
                ApplyOptions.WorkerPatch,
                cancellationToken
            );
        return missing.TopologyKey is null || annotations.ContainsKey(NodeRuntimeAnnotations.Rack);
    }

    private async Task<string?> FindRackAsync(
        MissingPodAnnotations missing,
        string label,
        CancellationToken cancellationToken
    )
    {
        var node = await kubernetes.GetAsync(
            new ObjectKey(ResourceType.Nodes, "", missing.NodeName),
            cancellationToken
        );
        return node?.Label(label) is { Length: > 0 } rack ? rack : null;
    }
}
