using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Clusters.Operations;

/// <summary>
/// Writes and removes the annotations of a <see cref="ClusterRequest"/>. Each write requires that the cluster has not
/// changed since it was read, because the change may be a user's request. Thread-safe.
/// </summary>
internal sealed class ClusterRequestWriter(IKubernetesApi kubernetes)
{
    /// <returns>False if the cluster has changed.</returns>
    public Task<bool> TrySetAsync(
        KubeObject live,
        ClusterRequest request,
        AutomaticRequest automatic,
        CancellationToken cancellationToken
    ) => TryApplyAsync(live, AnnotationsOf(request, automatic), cancellationToken);

    /// <summary>Stores what a replacement is about to delete.</summary>
    /// <returns>False if the cluster has changed, so that the request may be gone.</returns>
    public Task<bool> TryBeginAsync(KubeObject live, NodeReplacement replacement, CancellationToken cancellationToken)
    {
        var request = ClusterRequest.Replace;
        var annotations = request.FindAutomatic(live) is { } automatic ? AnnotationsOf(request, automatic) : [];
        annotations[NodeReplacement.Annotation] = JsonSerializer.Serialize(replacement, ResourceJson.Options);
        return TryApplyAsync(live, annotations, cancellationToken);
    }

    /// <summary>
    /// Removes annotations. A first write shows a watcher of the cluster how the request has ended: the empty value
    /// means that it was completed.
    /// </summary>
    /// <exception cref="KubernetesApiException">A conflict shows that the cluster has changed.</exception>
    public async Task RemoveAsync(
        KubeObject live,
        ImmutableArray<string> names,
        bool isCompleted,
        CancellationToken cancellationToken
    )
    {
        if (names.IsEmpty)
            return;
        var annotations = new JsonObject();
        foreach (var name in names.Where(name => ClusterRequest.IsRequest(live.Annotation(name))))
            annotations[name] = isCompleted ? "" : ClusterRequest.Canceled;
        if (annotations.Count > 0)
            live = await ApplyAsync(live, annotations, cancellationToken);
        var removals = names.Select(name => KeyValuePair.Create(name, (JsonNode?)null));
        await ApplyAsync(live, new JsonObject(removals), cancellationToken);
    }

    private static JsonObject AnnotationsOf(ClusterRequest request, AutomaticRequest automatic) =>
        new()
        {
            [request.Annotation] = automatic.Value,
            [request.ReasonAnnotation] = JsonSerializer.Serialize(automatic, ResourceJson.Options),
        };

    private async Task<bool> TryApplyAsync(KubeObject live, JsonObject annotations, CancellationToken cancellationToken)
    {
        try
        {
            await ApplyAsync(live, annotations, cancellationToken);
            return true;
        }
        catch (KubernetesApiException failure) when (failure.IsConflict)
        {
            return false;
        }
    }

    private Task<KubeObject> ApplyAsync(KubeObject live, JsonObject annotations, CancellationToken cancellationToken)
    {
        var metadata = new JsonObject { ["resourceVersion"] = live.ResourceVersion, ["annotations"] = annotations };
        return kubernetes.ApplyAsync(
            live.ToApplyPatch("metadata", metadata),
            ApplyOptions.WorkerPatch,
            cancellationToken
        );
    }
}
